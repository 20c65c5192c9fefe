using Microkernel.V1;

namespace Microkernel.Cli.Migration;

/// <summary>How a cut-over stands.</summary>
/// <param name="Step">The step that is recorded.</param>
/// <param name="Status">This cluster's status.</param>
/// <param name="Hosts">The hosts that answer.</param>
/// <param name="IsPacemakerInMaintenance">What Pacemaker says; null where it does not answer.</param>
internal sealed record MigrationState(
    MigrationStep Step, GetStatusResponse Status, IReadOnlyList<PacemakerHost> Hosts, bool? IsPacemakerInMaintenance)
{
    /// <summary>What to do between the two managers.</summary>
    public const string Halfway =
        "The resources keep running, and nobody may be recovering them. Continue with 'mkctl migrate take-over', "
            + "or go back with 'mkctl migrate roll-back'.";

    /// <summary>Gets who acts on the resources: pacemaker, microkernel, nobody, both, or unknown.</summary>
    public string Manager => (IsPacemakerInMaintenance, Status.Resources.Any(resource => resource.Managed)) switch
    {
        (false, true) => "both",
        (false, false) => "pacemaker",
        (null, false) when Nodes.Any(node => node.Pacemaker is "unknown" or "running") => "unknown",
        (_, true) => "microkernel",
        _ => "nobody",
    };

    /// <summary>Gets each member with the state of its Pacemaker.</summary>
    public IEnumerable<(NodeStatus Node, string Pacemaker)> Nodes =>
        Status.Nodes.Where(node => !node.Witness).Select(node =>
            (node, Hosts.FirstOrDefault(host => host.Node == node.Name) switch
            {
                null => "unknown",
                { IsInstalled: false } => "not installed",
                { Runs: true } => IsPacemakerInMaintenance == true ? "in maintenance" : "running",
                { IsSwitchedOff: true } => "disabled",
                _ => "stopped",
            }));

    /// <summary>Gets what to do next.</summary>
    public string Next =>
        Manager == "both" ? "Put one of the two into maintenance at once: mkctl maintenance on" : Step switch
        {
            MigrationStep.None => "'mkctl migrate shadow' runs Microkernel beside Pacemaker.",
            MigrationStep.Shadow => "'mkctl migrate shadow' compares again; 'mkctl migrate take-over' switches.",
            MigrationStep.TakenOver => "Run 'mkctl drill'. 'mkctl migrate roll-back' gives the resources back.",
            _ => Halfway,
        };
}
