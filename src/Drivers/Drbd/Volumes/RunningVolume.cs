using System.Diagnostics;
using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Carries out a volume's tasks in the background, one at a time. They may take hours, and their failure must not stop
/// a volume that is in use: it is reported as a problem, and tried again.
/// </summary>
internal sealed class RunningVolume(VolumeSpec volume, DrbdParts parts, DriverSetup setup, Action changed)
    : IAsyncDisposable
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);
    private static readonly HostTool Resize2fs = new("resize2fs", "e2fsprogs", DrbdParts.ToolTimeout);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _ended = new();
    private Task _work = Task.CompletedTask;
    private (VolumeTask Task, long Time) _last;
    private volatile FirstContent? _content;
    private volatile string? _failure;
    private volatile bool _wasConnected;
    private long _copyMiB;
    private long _fileSystemMiB;

    public VolumeSpec Volume { get; set; } = volume;

    /// <summary>Starts what is due after a look, and adds the volume's part to the look's result.</summary>
    public ResourceResult Follow(DrbdResource resource, ResourceResult seen)
    {
        var attributes = seen.Attributes.ToDictionary(one => one.Name.Split(':')[0]);
        attributes["volume"] = new() { Name = $"volume:{resource.Name}" };
        if (resource.Last is not { } state)
        {
            return seen with { Attributes = [.. attributes.Values] };
        }

        var tasks = new VolumeTasks(Volume, state)
        {
            IsSource = (Volume.Source ?? resource.Spec.Hosts[0].Node) == resource.Node,
            IsShared = new GuestAccess(parts, resource).IsShared,
            WasConnected = _wasConnected,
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

        Start(tasks, resource);
        attributes["volume"].Value = $"{tasks.DeviceMiB} {state.Role} {(state.IsUpToDate ? "complete" : "partial")}";
        var content = _content;
        if (content is not null)
        {
            attributes["progress"].Value = content.Progress;
            attributes["promotion"].Value = "";
        }

        attributes["problem"] = ResourceProblem.Attribute(resource.Name, resource.StatusProblem ?? ProblemOf(tasks));
        return seen with
        {
            State = Volume.IsForGuest || content is not null ? ResourceState.Started : seen.State,
            Attributes = [.. attributes.Values],
        };
    }

    /// <summary>Ends the task that is under way.</summary>
    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        Task work;
        lock (_lock)
        {
            work = _work;
        }

        await work;
        _ended.Dispose();
    }

    private static string DeviceOf(DrbdResource resource) => resource.Spec.Hosts[0].Volumes[0].Device;

    private static int MinorOf(DrbdResource resource) =>
        int.Parse(DeviceOf(resource).AsSpan("/dev/drbd".Length), CultureInfo.InvariantCulture);

    private static bool IsMounted(DrbdResource resource) => Directory.Exists($"/sys/fs/ext4/drbd{MinorOf(resource)}");

    private ResourceProblem? ProblemOf(VolumeTasks tasks)
    {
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
                && (tasks.Next != _last.Task || Stopwatch.GetElapsedTime(_last.Time) > RetryInterval))
            {
                // Its tools must not count as those of the operation that happened to look.
                using var detached = ExecutionContext.SuppressFlow();
                _work = Task.Run(() => RunAsync(tasks, resource));
            }
        }
    }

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
        _content = null;
        _last = (tasks.Next, Stopwatch.GetTimestamp());
        changed();
    }

    private async Task CarryOutAsync(VolumeTasks tasks, DrbdResource resource, CancellationToken ended)
    {
        var (name, poolName, sizeMiB) = tasks.Volume;
        var pool = new LocalPool(poolName, setup.State);
        switch (tasks.Next)
        {
            case VolumeTask.EndSharing:
                await new GuestAccess(parts, resource).ForbidSecondPrimaryAsync(ended);
                _wasConnected = false;
                break;
            // A copy that DRBD has dropped for its errors is not attached again.
            case VolumeTask.Refill when await pool.ProvideAsync(name, sizeMiB, MinorOf(resource), ended):
                await DrbdParts.Drbdadm.RunAsync(ended, "attach", name);
                break;
            case VolumeTask.Fill when await parts.Module.LookAsync(name, ended) is { IsNewEverywhere: true }:
                _content = new FirstContent(tasks.Volume, tasks.DeviceMiB);
                await _content.WriteAsync(ended);
                // A promotion without the peer would have it fenced.
                if (await parts.Module.LookAsync(name, ended) is { IsNewEverywhere: true })
                {
                    await parts.LocalNodeOf(resource).DeclareNewestAsync(ended);
                }

                break;
            case VolumeTask.GrowCopy:
                await pool.GrowAsync(name, sizeMiB, ended);
                _copyMiB = sizeMiB;
                break;
            case VolumeTask.GrowDevice:
                await DrbdParts.Drbdadm.RunAsync(ended, "resize", name);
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
