using System.Diagnostics;
using System.Globalization;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Backups;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Carries out a volume's tasks in the background, one at a time. They may take hours, and their failure must not stop
/// a volume that is in use: it is reported as a problem, and tried again.
/// </summary>
internal sealed class RunningVolume(
    VolumeSpec volume, DrbdParts parts, DriverSetup setup, DrbdAgent replication, BackupRunner backups)
    : IAsyncDisposable
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);
    private static readonly HostTool Resize2fs = new("resize2fs", "e2fsprogs", DrbdParts.ToolTimeout);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _ended = new();
    private Task _work = Task.CompletedTask;
    private (VolumeTask Task, string State, long Time) _last;
    private volatile string? _progress;
    private volatile ResyncLimits? _limits;
    private volatile string? _failure;
    private volatile bool _wasConnected;
    private long _copyMiB;
    private long _fileSystemMiB;

    public VolumeSpec Volume { get; set; } = volume;

    public VolumeCreation Creation { get; } = new(volume.Name, parts, setup.Session);

    public VolumeBackups Backups { get; } = new(volume.Name, backups, parts, setup);

    public VolumeSecret Secret { get; } = new(volume.Name);

    public CopyAllocation Allocation => new(Volume, parts, setup);

    public static string DeviceOf(DrbdResource resource) => resource.Spec.Hosts[0].Volumes[0].Device;

    /// <summary>Notes that drbdadm has reset the limits of the resync.</summary>
    public void ForgetLimits() => _limits = null;

    /// <summary>Starts what is due after a look, and adds the volume's part to the look's result.</summary>
    public ResourceResult Follow(DrbdResource resource, ResourceResult seen)
    {
        var attributes = seen.Attributes.ToDictionary(one => one.Node + one.Name.Split(':')[0]);
        attributes["volume"] = new() { Name = $"volume:{resource.Name}" };
        attributes["secret"] = Secret.Attribute;
        attributes["used"] = new() { Name = $"used:{resource.Name}" };
        if (resource.WasAllocating)
        {
            var allocation = new VolumeTasks(Volume, new("Secondary", [], [], [], [])) { IsAllocating = true };
            Start(allocation, resource);
            attributes["progress"].Value = "0 allocating";
            attributes["problem"] = ResourceProblem.Attribute(resource.Name, ProblemOf(allocation));
            return new(Outcome.Ok, ResourceState.Started, "allocating its copy")
            {
                Attributes = [.. attributes.Values],
            };
        }

        if (resource.Last is not { } state)
        {
            return seen with { Attributes = [.. attributes.Values] };
        }

        var tasks = new VolumeTasks(Volume, state)
        {
            IsSource = (Volume.Source ?? resource.Spec.Hosts[0].Node) == resource.Node,
            IsShared = new GuestAccess(parts, resource).IsShared,
            WasConnected = _wasConnected,
            IsCreated = Creation.Last == CreationStep.Finish,
            NewLimits = NewLimitsOf(resource),
            IsMounted = Volume.HasFileSystem && IsMounted(resource),
            CopyMiB = _copyMiB,
            FileSystemMiB = _fileSystemMiB,
        };
        if (tasks.IsConnected)
        {
            _wasConnected = true;
        }

        if (Volume.IsForGuest && setup.Session.IsActive)
        {
            new GuestAccess(parts, resource).PassOn(attributes["obstacle"].Value);
        }

        // A look that began during the filling may still show this host as the primary.
        var isUnfilled = Creation.IsPending || resource.WasUnfilled;
        Start(tasks, resource);
        var completeness = state.IsUpToDate && !isUnfilled ? "complete" : "partial";
        attributes["volume"].Value = $"{tasks.DeviceMiB} {(isUnfilled ? "Secondary" : state.Role)} {completeness}";
        attributes["progress"].Value = _progress ?? attributes["progress"].Value;
        if (isUnfilled)
        {
            attributes["promotion"].Value = "";
        }

        var use = state.IsPrimary ? VolumeUse.Of(DeviceOf(resource)) : null;
        attributes["used"].Value = $"{use?.Percent}";
        var missed = setup.Session.IsActive ? Backups.Follow(tasks, resource.Finding, isFilled: !isUnfilled) : null;
        ResourceProblem?[] problems = [resource.StatusProblem, ProblemOf(tasks), use?.ProblemOf(Volume)];
        var worst = problems.OfType<ResourceProblem>().MaxBy(problem => problem.IsCritical);
        // A resource has one problem at a time, and a lasting one must not hide that its backups fail.
        attributes["problem"] = ResourceProblem.Attribute(
            resource.Name,
            worst is null ? missed : worst with { Message = $"{worst.Message} {missed?.Message}".TrimEnd() });
        return seen with
        {
            State = Volume.IsForGuest || isUnfilled ? ResourceState.Started : seen.State,
            Attributes = [.. attributes.Values],
        };
    }

    /// <summary>Ends the task that is under way.</summary>
    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        Backups.End();
        Task work;
        lock (_lock)
        {
            work = _work;
        }

        await work;
        _ended.Dispose();
    }

    private static int MinorOf(DrbdResource resource) =>
        int.Parse(DeviceOf(resource).AsSpan("/dev/drbd".Length), CultureInfo.InvariantCulture);

    private static bool IsMounted(DrbdResource resource) => Directory.Exists($"/sys/fs/ext4/drbd{MinorOf(resource)}");

    private static bool IsResyncing(DrbdResource resource) =>
        resource.Last?.Replications.Any(peer => peer.IsSynchronizing && !peer.IsComparison) == true;

    /// <summary>Both hosts let the lower minor go first, so neither can wait for the other.</summary>
    private ResyncLimits? NewLimitsOf(DrbdResource resource)
    {
        if (!IsResyncing(resource))
        {
            return _limits = null;
        }

        var earlier = replication.Resources
            .Where(other => other.Volume?.Volume.Pool == Volume.Pool && IsResyncing(other))
            .Select(MinorOf).Where(minor => minor < MinorOf(resource));
        var limits = ResyncLimits.OrDefault(StartedParameters.OfPool(parts, Volume.Pool).Read()) with
        {
            After = earlier.DefaultIfEmpty(-1).Max(),
        };
        return limits == _limits ? null : limits;
    }

    private ResourceProblem? ProblemOf(VolumeTasks tasks)
    {
        if (Creation.Last == CreationStep.ReportLoss && tasks.State.IsNewEverywhere)
        {
            return new(
                "MK-VOLUME-LOST", $"{Volume.Name} has had data, but both of its copies are blank.",
                $"Put an original disk back, or give the data up: mkctl volume destroy {Volume.Name}")
            { IsCritical = true };
        }

        const string Code = "MK-VOLUME-INCOMPLETE";
        if (tasks.DeviceMiB > Volume.SizeMiB)
        {
            return new(
                Code, $"{Volume.Name} has {tasks.DeviceMiB} MiB, and cannot shrink to {Volume.SizeMiB} MiB.",
                $"mkctl set {Volume.Name} size={tasks.DeviceMiB}M");
        }

        return tasks.Next != VolumeTask.None && _failure is { } failure
            ? new(Code, $"{Volume.Name} is not as declared: {failure}.", "Fix the cause; the driver keeps trying.")
            : null;
    }

    private void Start(VolumeTasks tasks, DrbdResource resource)
    {
        lock (_lock)
        {
            if (tasks.Next != VolumeTask.None && _work.IsCompleted && !_ended.IsCancellationRequested
                && setup.Session.IsActive
                && (IsNews(tasks) || Stopwatch.GetElapsedTime(_last.Time) > RetryInterval))
            {
                // Its tools must not count as those of the operation that happened to look.
                using var detached = ExecutionContext.SuppressFlow();
                _work = Task.Run(() => RunAsync(tasks, resource));
            }
        }
    }

    /// <summary>A task that has failed waits even so, because its own steps change the state.</summary>
    private bool IsNews(VolumeTasks tasks) =>
        tasks.Next != _last.Task || (_failure is null && Outline(tasks) != _last.State);

    private static string Outline(VolumeTasks tasks) =>
        $"{tasks.State} {string.Concat(tasks.State.Connections)} {tasks.NewLimits}";

    private async Task RunAsync(VolumeTasks tasks, DrbdResource resource)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token);
        setup.Session.Deactivated += ended.Cancel;
        try
        {
            await CarryOutAsync(tasks, resource, ended.Token);
            _failure = null;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            _failure = e.Message;
        }

        setup.Session.Deactivated -= ended.Cancel;
        _progress = null;
        _last = (tasks.Next, Outline(tasks), Stopwatch.GetTimestamp());
        replication.Wake();
    }

    private async Task CarryOutAsync(VolumeTasks tasks, DrbdResource resource, CancellationToken ended)
    {
        var (name, poolName, sizeMiB) = tasks.Volume;
        var pool = new LocalPool(poolName, setup.State);
        var peer = PeerCopy.Of(resource);
        switch (tasks.Next)
        {
            // The look that has asked for it may be older than its end.
            case VolumeTask.Allocate when Allocation.IsPending:
                await Allocation.AllocateAsync(peer, MinorOf(resource), ended);
                await replication.ConfigureAsync(resource, parts.LocalNodeOf(resource), ended);
                Allocation.End();
                break;
            case VolumeTask.EndSharing:
                await new GuestAccess(parts, resource).ForbidSecondPrimaryAsync(ended);
                _wasConnected = false;
                break;
            // A copy that DRBD has dropped for its errors is not attached again.
            case VolumeTask.Refill
                when await pool.ProvideAsync(name, peer.SizeOfNewCopy(tasks.Volume), MinorOf(resource), ended):
                _copyMiB = 0;
                await Creation.ForgetErasingAsync(ended);
                await DrbdParts.Drbdadm.RunAsync(ended, "attach", name);
                break;
            case VolumeTask.Create:
                await Creation.AdvanceAsync(tasks, resource, text => _progress = text, ended);
                break;
            case VolumeTask.LimitResync:
                await tasks.NewLimits!.ApplyAsync(name, MinorOf(resource), tasks.State.Connections[0].Peer, ended);
                _limits = tasks.NewLimits;
                break;
            case VolumeTask.GrowCopy:
                await pool.GrowAsync(name, sizeMiB, text => _progress = text, ended);
                _copyMiB = sizeMiB;
                break;
            // DRBD takes only as much as both copies have, and each has erased that.
            case VolumeTask.GrowDevice:
                await DrbdParts.Drbdadm.RunAsync(ended, "--", "--assume-clean", "resize", name);
                break;
            case VolumeTask.GrowFileSystem:
                await Resize2fs.RunAsync(ended, DeviceOf(resource));
                _fileSystemMiB = tasks.DeviceMiB;
                break;
            default:
                break;
        }
    }
}
