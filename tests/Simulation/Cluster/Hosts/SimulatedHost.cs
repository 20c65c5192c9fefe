using Microkernel.Api.StatusReporting;
using Microkernel.Core.Drivers;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.SelfFencing;
using Simulation.Cluster.Faults;
using Simulation.Members;

namespace Simulation.Cluster.Hosts;

/// <summary>One machine: its power, what is really active on it, and the processes of the cluster manager.</summary>
internal sealed class SimulatedHost : ICoreRestart
{
    private readonly ClusterWorld _world;
    private readonly List<DriverKind> _kinds;
    private int _starts;

    public SimulatedHost(ClusterWorld world, uint id)
    {
        (_world, Id) = (world, id);
        Locks = new SimulatedLocks(world, this);
        Programs = new AgentPrograms(world, this);
        _kinds = world.Has(Hazards.SeparateDrivers)
            ? [DriverKind.Agents, DriverKind.Fencing, DriverKind.Heartbeat, DriverKind.Files]
            : [DriverKind.All];
        if (world.HasArbiter)
        {
            _kinds = [.. _kinds, DriverKind.Arbiter];
            (ClockRate, WatchdogRate) =
                (0.9 + (world.HazardRandom.NextDouble() / 5), 0.9 + (world.HazardRandom.NextDouble() / 5));
        }
    }

    public uint Id { get; }

    public string Name => $"n{Id}";

    /// <summary>Whether it votes and runs nothing.</summary>
    public bool IsWitness => Id == _world.Consensus.Options.Witness;

    /// <summary>How often it was switched on.</summary>
    public int Boots { get; private set; }

    public bool HasPower { get; private set; }

    /// <summary>It does not come on, no matter who gives it power.</summary>
    public bool IsBroken { get; set; }

    /// <summary>Its core does not start.</summary>
    public bool IsCoreBroken { get; set; }

    /// <summary>How late its core's answers reach other cores.</summary>
    public int AnswerDelayMs { get; set; }

    /// <summary>How wrong its time of day is.</summary>
    public TimeSpan ClockOffset { get; set; }

    /// <summary>How fast its clock runs; 1 is right.</summary>
    public double ClockRate { get; } = 1;

    /// <summary>The same of its watchdog.</summary>
    public double WatchdogRate { get; } = 1;

    /// <summary>How long work waits for a processor at most.</summary>
    public int DelayMsMax { get; set; }

    /// <summary>What is really active, in the order of the starts.</summary>
    public List<string> Active { get; } = [];

    /// <summary>
    /// The parameter that each resource was last started with. An agent that is given another one does not see it.
    /// </summary>
    public Dictionary<string, string> StartedWith { get; } = [];

    /// <summary>Whether what it runs can write; a fence device may take that away.</summary>
    public bool HasStorage { get; set; } = true;

    /// <summary>The driver that does not start; null when all do.</summary>
    public DriverKind? BrokenDriver { get; private set; }

    /// <summary>Those of the drivers that a core has met in this boot.</summary>
    public HashSet<string> AgentClasses { get; } = [];

    public HashSet<string> RemovedDrivers { get; } = [];

    public AgentPrograms Programs { get; }

    /// <summary>The contents of its files, by path.</summary>
    public Dictionary<string, string> Files { get; } = [];

    /// <summary>The beginning of the paths that cannot be written; null where all can.</summary>
    public string? ReadOnlyPath { get; set; }

    public SimulatedClaimFolder Claims { get; } = new();

    public SimulatedQuorumNote QuorumNote { get; } = new();

    /// <summary>Revision of the backup that its data directory was made of; 0 for none.</summary>
    public long RestoredRevision { get; set; }

    public SimulatedWatchdog Watchdog => field ??= new SimulatedWatchdog(_world, this);

    /// <summary>Agents that are not installed.</summary>
    public HashSet<string> Missing { get; } = [];

    /// <summary>What its driver declares of agents.</summary>
    public Dictionary<string, AgentTraits> Traits { get; } = [];

    /// <summary>The hosts that lose their power when this one is switched off, itself among them.</summary>
    public IEnumerable<SimulatedHost> Outlet => _world.Moods.SharesOutlet && Id <= 2 ? _world.Hosts.Take(2) : [this];

    public SimulatedLocks Locks { get; }

    public SimulatedCore? Core { get; private set; }

    /// <summary>
    /// The instances of its drivers, in the order of their starts: one of each, and during a swap two.
    /// </summary>
    public List<SimulatedDriver> Drivers { get; } = [];

    public SimulatedMember Member => _world.Consensus.Member(Id)!;

    /// <summary>Switches the power on; the processes come with the boot.</summary>
    public void PowerOn()
    {
        if (HasPower || IsBroken)
        {
            return;
        }

        HasPower = true;
        var boot = ++Boots;
        _world.Tell(Name, "has power");
        After(boot, 1000 + _world.Random.Next(4000), () =>
        {
            StartDriver();
            Locks.Boot();
            After(boot, _world.Random.Next(1000), StartCore);
        });
    }

    /// <summary>Takes the power: all that runs is gone at once.</summary>
    public void PowerOff(string why)
    {
        if (!HasPower)
        {
            return;
        }

        _world.Tell(Name, $"loses its power: {why}");
        HasPower = false;
        Member.WasOff = _world.Misreading.Mistake != PlantedMistake.OldProofCounts;
        Member.Meeting = null;
        _world.Truth.PoweredOff(this);
        Locks.PowerOff();
        Programs.PowerOff();
        Drivers.ForEach(driver => driver.Process.End());
        Drivers.Clear();
        AgentClasses.Clear();
        Core?.Process.End();
        Core = null;
        if (Member.IsUp)
        {
            Member.Crash();
        }
    }

    /// <summary>Ends the core as SIGKILL does; it is started again a moment later.</summary>
    public void KillCore()
    {
        if (Core is not { Process.IsAlive: true } core)
        {
            return;
        }

        _world.Tell(Name, "its core is killed");
        core.Process.End();
        Core = null;
        Member.Kill();
        After(Boots, _world.Random.Next(3000), StartCore);
    }

    /// <summary>Ends the core as SIGTERM does: its services stop first. It is started again a moment later.</summary>
    public void StopCore()
    {
        Core?.Stop();
        After(500, KillCore);
    }

    public void BeginAsAfterBoot(string reason)
    {
        _world.Tell(Name, reason);
        Member.WasOff = true;
        Member.Meeting = null;
        var core = Core!;
        core.Stop();
        After(_world.Random.Next(2000), () => core.Process.Do(() =>
        {
            _ = core.Get<WatchdogFeeder>().StopAsync(CancellationToken.None);
            After(100, KillCore);
        }));
    }

    /// <summary>Ends the driver as SIGKILL does; it is started again a moment later.</summary>
    public void KillDriver(DriverKind? kind = null)
    {
        if (Drivers.Count == 0)
        {
            return;
        }

        _world.Tell(Name, "its driver is killed");
        End(Drivers.Find(driver => driver.Kind == kind) ?? Drivers[_world.Random.Next(Drivers.Count)]);
        After(Boots, _world.Random.Next(2000), StartDriver);
    }

    public void InstallDriver(DriverKind kind)
    {
        _kinds.Add(kind);
        StartDriver();
    }

    /// <summary>Ends a driver for good; null has them all start again.</summary>
    public void BreakDriver(DriverKind? kind)
    {
        BrokenDriver = kind;
        Drivers.FindAll(driver => driver.Kind == kind).ForEach(End);
        After(Boots, 0, StartDriver);
    }

    /// <summary>Ends a driver and marks it as removed, as its package does.</summary>
    public void RemoveDriver(DriverKind kind)
    {
        BreakDriver(kind);
        AgentClasses.ExceptWith(kind.AgentClasses);
        RemovedDrivers.Add(kind.Name);
    }

    /// <summary>Does something later, unless the host loses its power before.</summary>
    public void After(int ms, Action action) => After(Boots, ms, action);

    /// <summary>Swaps the driver of the locks, or ends it; it is started again a moment later.</summary>
    public void TroubleLocks()
    {
        if (_world.Random.Next(3) == 0)
        {
            Locks.Swap();
            return;
        }

        Locks.Kill();
        After(Boots, _world.Random.Next(20_000), Locks.Start);
    }

    /// <summary>
    /// Starts a newer version beside the driver, which the core swaps it for; whichever does not act ends later.
    /// </summary>
    public void UpgradeDriver()
    {
        if (Drivers.Count == 0 || HasSpare)
        {
            return;
        }

        _world.Tell(Name, "a newer driver starts");
        AddDriver(Drivers[_world.HazardRandom.Next(Drivers.Count)].Kind);
        EndSpareLater();
    }

    /// <summary>Offers all drivers to become idle, as if the core did not yet know what needs them.</summary>
    public void IdleDrivers()
    {
        Drivers.ForEach(driver => driver.LosesIdleAnswer = _world.HazardRandom.Next(4) == 0);
        foreach (var connection in Core?.Get<DriverRegistry>().Drivers ?? [])
        {
            connection.OfferIdle(TimeSpan.FromSeconds(1));
        }
    }

    private bool HasSpare => Drivers.Exists(HasTwin);

    private bool HasTwin(SimulatedDriver driver) =>
        Drivers.Exists(other => other != driver && other.Kind == driver.Kind);

    private void EndSpareLater() => After(Boots, 5000 + _world.Random.Next(90_000), () =>
    {
        if (Drivers.Find(driver => HasTwin(driver) && driver.Activation == Activation.Observer) is { } spare)
        {
            _world.Tell(Name, $"{spare.Socket} ends, which does not act");
            End(spare);
        }

        if (HasSpare)
        {
            EndSpareLater();
        }
    });

    private void End(SimulatedDriver driver)
    {
        driver.Kill();
        Drivers.Remove(driver);
    }

    /// <summary>Stands still, as a virtual machine does that is moved.</summary>
    public void Pause(int ms)
    {
        _world.Tell(Name, $"stands still for {ms} ms");
        Core?.Process.Pause(ms);
        Drivers.ForEach(driver => driver.Process.Pause(ms));
        Member.Pause(ms);
    }

    /// <summary>Makes everything wait for a processor.</summary>
    public void Slow(int delayMsMax)
    {
        DelayMsMax = delayMsMax;
        if (Core is not null)
        {
            Core.Process.DelayMsMax = delayMsMax;
        }

        Drivers.ForEach(driver => driver.Process.DelayMsMax = delayMsMax);
    }

    private void After(int boot, int ms, Action action) => _world.Events.Plan(ms, () =>
    {
        if (HasPower && boot == Boots)
        {
            action();
        }
    });

    private void StartDriver()
    {
        foreach (var kind in _kinds.Where(kind => kind != BrokenDriver
            && !Drivers.Exists(driver => driver.Kind == kind)))
        {
            AddDriver(kind);
        }
    }

    private void AddDriver(DriverKind kind)
    {
        Drivers.Add(new SimulatedDriver(_world, this, kind, ++_starts) { Process = { DelayMsMax = DelayMsMax } });
        Core?.Sockets.Look();
    }

    /// <summary>
    /// The core ends with its consensus, as when its disk is full, and is started again a moment later.
    /// </summary>
    private void OnMemberEnded()
    {
        if (Core is { } core)
        {
            _world.Tell(Name, "its core ends, as its consensus does");
            core.Process.End();
            Core = null;
            After(Boots, 1000, StartCore);
        }
    }

    public void StartCore()
    {
        if (Core is not null || IsCoreBroken)
        {
            return;
        }

        var process = new SimulatedProcess(_world, $"{Name}'s core") { DelayMsMax = DelayMsMax };
        var time = new HostTime(_world, this, process);
        _world.NextStore = new StoreMachine(new Microkernel.Store.StoreStateMachine(time));
        var store = _world.NextStore;
        Member.Ended = OnMemberEnded;
        _world.Consensus.Start(Member);
        if (!Member.IsUp)
        {
            After(Boots, 1000, StartCore);
            return;
        }

        _world.Tell(Name, "its core starts");
        _world.Truth.Proven(this);
        process.Do(() => Core = new SimulatedCore(_world, this, process, time, store.Store, ++_starts, Boots));
    }
}
