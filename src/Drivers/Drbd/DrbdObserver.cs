using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>Looks at one resource, one look at a time, and remembers what has to be known between looks.</summary>
internal sealed class DrbdObserver(string name, DrbdParts parts, IDriverSession rights) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ResyncRate _rate = new(TimeProvider.System);
    private readonly DiskStall _stall = new(TimeProvider.System);
    private readonly Verifier _verifier = new(name, parts.Records, TimeProvider.System);

    /// <summary>Reads the resource's state from the kernel.</summary>
    /// <param name="resource">Is given what was seen.</param>
    /// <param name="mayShare">Whether the reading that was just made for another resource is enough.</param>
    /// <param name="deadline">Ends the tools.</param>
    public async Task<ResourceResult> LookAsync(DrbdResource resource, bool mayShare, CancellationToken deadline)
    {
        await _turn.WaitAsync(deadline);
        try
        {
            await ReadAsync(resource, mayShare && _verifier.Finding == Finding.None, deadline);
            return Report(resource);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Ends a mismatch in favour of a node's copy.</summary>
    public Task RepairAsync(DrbdResource resource, string keep, CancellationToken deadline) => UnobservedAsync(
        async () =>
        {
            await parts.LocalNodeOf(resource).RepairAsync(keep, _verifier.Finding, deadline);
            _verifier.Clear();
        },
        deadline);

    /// <summary>Makes a change whose steps no look may report, such as a promotion that is undone at once.</summary>
    public async Task UnobservedAsync(Func<Task> change, CancellationToken deadline)
    {
        await _turn.WaitAsync(deadline);
        try
        {
            await change();
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Returns what the core is told about the last look.</summary>
    public ResourceResult Report(DrbdResource resource)
    {
        var seen = resource.Last is { } state
            ? new ResourceResult(Outcome.Ok, state.ResourceState, resource.Problem ?? $"{state}")
            : new ResourceResult(Outcome.NotRunning, ResourceState.Stopped, $"DRBD has no resource {name}");
        seen = seen with
        {
            Attributes =
            [
                new() { Name = $"promotion:{resource.Name}", Value = $"{resource.PromotionScore}" },
                new() { Name = $"progress:{resource.Name}", Value = _rate.Follow(resource.Last) },
                new() { Name = $"needs:{resource.Name}", Value = resource.Needs },
                ResourceProblem.Attribute(resource.Name, resource.StatusProblem),
                ResourceObstacle.Attribute(resource.Name, CopyObstacles.Of(resource)),
                .. LaggingPeer.Attributes(resource),
                .. UnsafeSettings.Attributes,
            ],
        };
        return resource.Volume?.Follow(resource, seen) ?? seen;
    }

    public void Dispose() => _turn.Dispose();

    private async Task ReadAsync(DrbdResource resource, bool mayShare, CancellationToken deadline)
    {
        var local = parts.LocalNodeOf(resource);
        resource.WasUnfilled = resource.Volume?.Creation.IsPending == true;
        resource.WasAllocating = resource.Volume?.Allocation.IsPending == true;
        // A record that is written during the look is newer than what that shows.
        var wasOutdated = parts.OutdatedRecordOf(name).Exists;
        resource.Last = resource.WasAllocating ? null : await parts.Module.LookAsync(name, deadline, mayShare);
        await FollowOutdatingAsync(resource, wasOutdated, deadline);
        if (rights.IsActive && resource is { Volume: not null, Last: { } found })
        {
            await FollowCopiesAsync(resource, found, deadline);
        }

        var isSource = rights.IsActive && resource.Spec.InitialSource == resource.Node;
        if (isSource && resource.Last is { IsNewEverywhere: true })
        {
            await local.DeclareNewestAsync(deadline);
            resource.Last = await parts.Module.LookAsync(name, deadline);
        }

        if (resource.Last is not { } state)
        {
            return;
        }

        if (rights.IsActive)
        {
            parts.Fencing.NoteDisklessPeers(resource, state);
            await _verifier.FollowAsync(state, resource.Spec.VerifyInterval, () => local.VerifyAsync(deadline));
        }

        resource.DiskHangs = _stall.Follow(state);
        resource.Finding = _verifier.Finding;
        resource.UnsafeSetting = UnsafeSettings.OfThisHost(resource);
        resource.SplitFrom = parts.Splits.Find(name, state);
    }

    private async Task FollowOutdatingAsync(DrbdResource resource, bool wasOutdated, CancellationToken deadline)
    {
        var record = parts.OutdatedRecordOf(name);
        var hasCaughtUp = resource.Last is { } state && LaggingPeer.IsSurelyCurrent(resource, state);
        if (rights.IsActive && wasOutdated && hasCaughtUp)
        {
            await record.RemoveAsync(deadline);
        }

        resource.WasOutdated = record.Exists;
    }

    /// <summary>Keeps what lets one disk of a pool do without the other, and does so once that is safe.</summary>
    private async Task FollowCopiesAsync(DrbdResource resource, DrbdState state, CancellationToken deadline)
    {
        await new MirrorRecord(parts.DataFolder, name).FollowAsync(state, deadline);
        parts.Fencing.NoteCopylessPeer(resource);
        if (!resource.IsVouchedFor)
        {
            return;
        }

        try
        {
            await parts.LocalNodeOf(resource).DeclareNewestAsync(deadline);
        }
        catch (ResourceActionException e)
        {
            resource.Refusal = e.Message;
        }

        resource.Last = await parts.Module.LookAsync(name, deadline);
    }
}
