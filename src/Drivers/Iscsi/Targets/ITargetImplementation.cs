namespace Microkernel.Drivers.Iscsi.Targets;

/// <summary>Software that exports disks by iSCSI. Failures are thrown as <c>ResourceActionException</c>.</summary>
internal interface ITargetImplementation
{
    /// <summary>Finds what it cannot do for a target; changes nothing.</summary>
    /// <exception cref="Microkernel.Driver.AgentArgumentException">A parameter is beyond it.</exception>
    void Check(TargetSpec spec);

    /// <summary>Refuses to declare a LUN that would be writable although it is read-only.</summary>
    /// <exception cref="AgentArgumentException">There is one.</exception>
    void CheckProtection(TargetSpec spec)
    {
    }

    /// <summary>Exports the disks; a target that is there already is brought to what is declared.</summary>
    Task StartAsync(TargetSpec spec, CancellationToken deadline);

    /// <summary>Brings a target that runs to what is declared now; initiators that are logged in continue.</summary>
    Task ReloadAsync(TargetSpec spec, CancellationToken deadline) => StartAsync(spec, deadline);

    /// <summary>Ends the target and lets go of its disks; without a target it does nothing.</summary>
    Task StopAsync(TargetSpec spec, CancellationToken deadline);

    /// <summary>Looks at the target; null when there is none.</summary>
    Task<TargetState?> LookAsync(TargetSpec spec, CancellationToken deadline);
}

/// <summary>A target as it runs, against what is declared.</summary>
/// <param name="Differences">What is not as declared, for people; the target has failed unless it is empty.</param>
/// <param name="CachedLuns">
/// LUNs that acknowledge writes from this host's memory although they should not: a release before this one exported
/// them so. They work, and only a restart of the target changes it.
/// </param>
internal sealed record TargetState(IReadOnlyList<string> Differences, IReadOnlyList<int> CachedLuns)
{
    /// <summary>Whether a start has nothing to do.</summary>
    public bool IsAsDeclared => Differences.Count == 0 && CachedLuns.Count == 0;
}
