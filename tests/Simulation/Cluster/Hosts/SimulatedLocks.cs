using Grpc.Core;
using Microkernel.Dlm.V1;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Dlm.Membership;
using Simulation.Cluster.Calls;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// Disks that the hosts share: file systems that are mounted and unmounted, and the real driver that tells the kernel
/// with whom.
/// </summary>
internal sealed class SimulatedLocks : IMembershipObserver
{
    private const string Data = "data", Logs = "logs";
    private const int UseMs = 300, ChangesMax = 4;
    private readonly ClusterWorld _world;
    private readonly SimulatedHost _host;
    private SimulatedProcess? _process;
    private int _changes;

    /// <summary>What the driver keeps in a file that is gone with the next boot.</summary>
    private (ulong Epoch, uint Round)? _note;
    private bool _usesLogs;

    public SimulatedLocks(ClusterWorld world, SimulatedHost host)
    {
        (_world, _host) = (world, host);
        Kernel = new SimulatedLockManager(world, host);
    }

    public SimulatedLockManager Kernel { get; }

    /// <summary>Whether the file system that all hosts have is mounted, and shared with all of them.</summary>
    public bool IsShared => Kernel.IsShared(Data, _world.Hosts.Count);

    /// <summary>Whether this host shares anything.</summary>
    public bool IsWanted { get; set; } = true;

    /// <summary>Begins a boot.</summary>
    public void Boot()
    {
        if (_world.SharesLocks)
        {
            Start();
            Use(_host.Boots);
        }
    }

    /// <summary>Starts the driver.</summary>
    public void Start()
    {
        if (!_world.SharesLocks || !_host.HasPower || _process is { IsAlive: true })
        {
            return;
        }

        var process = _process = new SimulatedProcess(
            _world, $"{_host.Name}'s locks")
        { DelayMsMax = _host.DelayMsMax };
        process.Do(() => _ = RunAsync(new HostTime(_world, _host, process), process.Ended));
    }

    /// <summary>Ends the driver as SIGKILL does.</summary>
    public void Kill()
    {
        _world.Tell(_host.Name, "the driver of its locks is killed");
        _process?.End();
        Kernel.MonitorClosed();
    }

    /// <summary>Has another instance take over from the driver: the kernel notices nothing.</summary>
    public void Swap()
    {
        _world.Tell(_host.Name, "the driver of its locks is swapped");
        _process?.End();
        Start();
    }

    /// <summary>The host has lost its power.</summary>
    public void PowerOff()
    {
        _process?.End();
        Kernel.PowerOff();
        _note = null;
    }

    void IMembershipObserver.Waiting()
    {
        // A host that waits forever is found by what is not shared in the end.
    }

    void IMembershipObserver.Applied(LockspaceController keeper) => _note = (keeper.Applied, keeper.Round);

    private async Task RunAsync(HostTime time, CancellationToken ct)
    {
        var core = new GroupService.GroupServiceClient(new SimulatedCalls(
            _world, time, () => _host.Core is { } core ? new Endpoint(core.Process, core.Calls) : null, _ => false));
        var self = new Member { Id = _host.Id, Boot = $"{_host.Boots}", Address = $"10.0.0.{_host.Id}" };
        var name = LockspaceController.PeerName(_host.Name, self);
        if (!Kernel.Peers.Contains(name))
        {
            Kernel.AddPeer(new(name, self.Id, self.Address), isThisNode: true);
        }

        var reports = new KernelReports(time);
        var process = _process!;
        Kernel.Report = (lockspace, joins, withdraws) => process.Do(() => reports.Take(new Dictionary<string, string>
        {
            ["SUBSYSTEM"] = "dlm",
            ["ACTION"] = joins ? "online" : "offline",
            ["LOCKSPACE"] = lockspace,
            ["RELEASE_RECOVER"] = withdraws ? "1" : "0",
        }));
        var keeper = new LockspaceController(Kernel, _host.Name, self, _note, () => (uint)_world.Random.Next());
        var link = new GroupLink(core, reports, this);
        while (true)
        {
            try
            {
                await link.ShareAsync(keeper, new GroupChatter(_world, _host.Name), ct);
                await reports.NextAsync(ct);
            }
            catch (RpcException e)
            {
                _world.Tell(_host.Name, $"locks: {e.Status.Detail}");
                await Task.Delay(TimeSpan.FromMilliseconds(500), time, ct);
            }
        }
    }

    /// <summary>Mounts and unmounts, for as long as a boot lasts.</summary>
    private void Use(int boot)
    {
        if (!_host.HasPower || _host.Boots != boot)
        {
            return;
        }

        if (_changes < ChangesMax && _world.Random.Next(100) == 0)
        {
            (_usesLogs, _changes) = (!_usesLogs, _changes + 1);
        }

        Use(Data, IsWanted);
        Use(Logs, IsWanted && _usesLogs);
        _world.Events.Plan(UseMs, () => Use(boot));
    }

    private void Use(string lockspace, bool isWanted)
    {
        // Without a driver that manages members the kernel refuses to mount.
        if (isWanted && Kernel.IsMounted(lockspace) is null && _process is { IsAlive: true } && Kernel.Peers.Count > 0)
        {
            Kernel.Join(lockspace);
        }
        else if (!isWanted && Kernel.IsMounted(lockspace) == true)
        {
            Kernel.Leave(lockspace);
        }
    }
}
