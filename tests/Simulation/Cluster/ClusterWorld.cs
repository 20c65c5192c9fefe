using System.Runtime.CompilerServices;
using Microkernel.Kernel.Transitions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Simulation.Checks;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Checks;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Simulation.Members;
using Simulation.World;

namespace Simulation.Cluster;

/// <summary>
/// A whole cluster under one seed: hosts with power, real cores, models of drivers, and what is really active.
/// </summary>
internal sealed class ClusterWorld : IDisposable
{
    private const int StoryLinesMax = 4000;
    private readonly ClusterOptions _options;
    private readonly Hazards _hazards;
    private readonly Queue<string> _story = new();
    private readonly Elections _elections = new();
    private readonly StatusIsTrue _status;
    private ViolationException? _violation;
    private long _lookedAtSecond;

    public ClusterWorld(ClusterOptions options)
    {
        _options = options;
        Random = new Random(options.Seed);
        HazardRandom = new Random(HashCode.Combine(options.Seed));
        var drawn = (Hazards)HazardRandom.Next(2 * (int)Hazards.ManyHosts);
        // Each of the later ones is in one of four worlds.
        drawn |= (Hazards)(HazardRandom.Next(2 * (int)Hazards.Confirmations) & HazardRandom.Next(
            2 * (int)Hazards.Confirmations))
            & ~(Hazards)((2 * (int)Hazards.ManyHosts) - 1);
        drawn |= options.Seed % 4 == 3 ? Hazards.LostPidFiles : Hazards.None;
        _hazards = options.Hazards ?? (options.Aim == ClusterAim.None ? drawn : Hazards.None);
        if (Has(Hazards.Administration) && options.Scenario is null)
        {
            _hazards |= drawn & Hazards.SeparateDrivers;
        }
        var count = options.Hosts ?? DrawHosts();
        _hazards &= ~Excluded(count);
        Consensus = new SimulationWorld(new SimulationOptions
        {
            Seed = options.Seed,
            Voters = count,
            Witness = count == 3 && options.Seed % 3 == 0 ? 3UL : 0,
            WildClocks = false,
            TickFactor = RaftTickMs / 10,
            Machine = _ => NextStore!,
        });
        var wantsLocks = options.Aim == ClusterAim.None ? Random.Next(3) == 0 : options.Aim == ClusterAim.Locks;
        SharesLocks = wantsLocks && Consensus.Options.Witness == 0 &&
            !Has(Hazards.Confirmations) &&
            !Has(Hazards.StorageFencing) && !Has(Hazards.Lasting) && !Has(Hazards.PlannedWork)
            && options.Scenario is null
            && !Has(Hazards.Administration) && !Has(Hazards.Boards);
        Agents = Has(Hazards.Administration) ? new ServiceAgents(this) : null;
        Planner = Has(Hazards.RandomPlanner) ? new RandomPlanner(this).Plan : Microkernel.Scheduling.Scheduler.Plan;
        HasArbiter = count == 2 && Has(Hazards.Watchdog);
        Hosts = [.. Enumerable.Range(1, count).Select(id => new SimulatedHost(this, (uint)id))];
        Truth = new Truth(this);
        Harm = new NoNeedlessHarm(this);
        _status = new StatusIsTrue(this);
        Moods = new Moods(this);
        Operator = new SimulatedOperator(this);
        Misreading = new Misreading(options.Mistake);
        Tls = Has(Hazards.Certificates) ? new SimulatedTls(this) : null;
    }

    /// <summary>The ticks of consensus: about as in the product, and longer where commands matter more.</summary>
    public int RaftTickMs => Has(Hazards.Administration) ? 150 : 50;

    public Random Random { get; }

    /// <summary>What hazards draw from, so that a seed without them plays as it did before there were any.</summary>
    public Random HazardRandom { get; }

    /// <summary>Clock, network, disks and members of consensus.</summary>
    public SimulationWorld Consensus { get; }

    public EventQueue Events => Consensus.Events;

    public long NowMs => Consensus.Time.NowMs;

    public IReadOnlyList<SimulatedHost> Hosts { get; }

    /// <summary>Whether the kernels of the hosts share locks, as with a file system that several mount.</summary>
    public bool SharesLocks { get; }

    /// <summary>
    /// Whether heartbeats pass where the network is cut, as behind a firewall that shuts only the cores' port.
    /// </summary>
    public bool CutsSpareRings { get; set; }

    /// <summary>Whether its two hosts have watchdogs, and an arbiter to decide between them.</summary>
    public bool HasArbiter { get; }

    public SharedArbiter Arbiter { get; } = new();

    public SharedLocks Locks { get; } = new();

    /// <summary>Keys and connections; null in a world without certificates.</summary>
    public SimulatedTls? Tls { get; }

    public Truth Truth { get; }

    public NoNeedlessHarm Harm { get; }

    /// <summary>A host whose heartbeats do not pass in either direction, while all else does.</summary>
    public SimulatedHost? OffTheRings { get; set; }

    /// <summary>
    /// What stands in for all agents and fence devices where a scenario declares its own; otherwise null.
    /// </summary>
    public Bench? Bench { get; set; }

    /// <summary>The agents of a generated configuration; otherwise null.</summary>
    public ServiceAgents? Agents { get; }

    /// <summary>What makes the plans of each leader.</summary>
    public Planner Planner { get; set; }

    /// <summary>Is called for each core before its controllers run.</summary>
    public Action<SimulatedCore>? CoreStarting { get; set; }

    public Moods Moods { get; }

    public SimulatedOperator Operator { get; }

    /// <summary>The mistake that each core makes.</summary>
    public Misreading Misreading { get; }

    /// <summary>What the member that starts next replicates.</summary>
    public StoreMachine? NextStore { get; set; }

    /// <summary>The runtime keeps each meter until it is disposed, and with it this whole world.</summary>
    public List<IDisposable> Meters { get; } = [];

    public bool HasEnded { get; private set; }

    /// <summary>What happened, in words; only where it is wanted.</summary>
    public IEnumerable<string> Story => _story;

    /// <summary>What the cluster is first told to run.</summary>
    public IReadOnlyList<Microkernel.V1.Object> Manifest => field ??=
        !Has(Hazards.Administration) ? ClusterManifest.Of(this)
        : _options.Scenario is null && !Has(Hazards.Routine) && !Has(Hazards.BrokenScripts)
            && !Has(Hazards.Carelessness)
            ? GeneratedConfiguration.Draw(HazardRandom, Hosts)
        : GeneratedConfiguration.Infrastructure(Hosts);

    public Judgments Judgments => _options.Judgments;

    public bool Has(Hazards hazard) => _hazards.HasFlag(hazard);

    /// <summary>Lets the cluster form, be troubled and come to rest.</summary>
    public void Run()
    {
        Play();
        // A check that failed after the last wait has not been reported yet.
        if (_violation is not null)
        {
            throw _violation;
        }
    }

    private void Play()
    {
        Tell("world", $"{Hosts.Count} hosts; hazards: {_hazards}");
        foreach (var host in Hosts)
        {
            host.PowerOn();
        }

        RunUntil(60_000, () => Operator.HasDeclared || DeclareIfLed());
        SafetyOracle.Check(Operator.HasDeclared, "liveness", "the cluster does not form");
        if (_options.Scenario is { } scenario)
        {
            Harm.ExcuseAll();
            scenario.Play(new Script(this));
            return;
        }

        if (Has(Hazards.BrokenScripts))
        {
            Harm.ExcuseAll();
            new BrokenScripts(new Script(this)).Play();
            return;
        }

        if (Has(Hazards.Carelessness))
        {
            Harm.ExcuseAll();
            new Carelessness(new Script(this)).Play(_options);
            return;
        }

        if (Has(Hazards.Routine))
        {
            Harm.ExcuseAll();
            new Routine(new Script(this)).Play(_options);
            return;
        }

        if (Has(Hazards.Administration))
        {
            Harm.ExcuseAll();
            new Administrator(new Script(this)).Play(_options);
            return;
        }

        if (Has(Hazards.Boards))
        {
            new BoardFaults(new Script(this)).Play();
            return;
        }

        if (_options.Aim != ClusterAim.None)
        {
            new AimedFaults(new Script(this)).Play(_options.Aim, _options.FaultsMs);
        }
        else if (Has(Hazards.PlannedWork))
        {
            new PlannedWork(new Script(this)).Play(_options.FaultsMs);
        }
        else
        {
            var faults = new ClusterFaults(this);
            faults.Begin();
            RunUntil(NowMs + _options.FaultsMs, null);
            Tell("world", "all faults end");
            faults.End();
        }

        var isQuick = _options.Aim != ClusterAim.None && !Has(Hazards.SlowAgents);
        new Settling(this).Run(isQuick ? AimedFaults.SettleMs : _options.SettleMs);
        Operator.CheckNothingIsLost();
        if (Has(Hazards.Lasting))
        {
            new LastingFaults(new Script(this)).PlayOne();
        }
    }

    /// <summary>Lets go of all that would keep the world in memory.</summary>
    public void Dispose()
    {
        HasEnded = true;
        Meters.ForEach(meter => meter.Dispose());
        Tls?.Dispose();
    }

    /// <summary>Lets time pass, up to a moment or until something is so.</summary>
    public void RunUntil(long untilMs, Func<bool>? isDone)
    {
        var next = 0L;
        Consensus.RunUntil(untilMs, () =>
        {
            if (_violation is not null)
            {
                throw _violation;
            }

            if (NowMs < next)
            {
                return false;
            }

            next = NowMs + 100;
            CheckLoops();
            _elections.Check(this);
            _status.Check();
            return isDone?.Invoke() ?? false;
        });
    }

    /// <summary>
    /// Checks a rule in the middle of what a process does: that process must not be able to catch what is thrown.
    /// </summary>
    public void Check(
        bool holds, string rule, [InterpolatedStringHandlerArgument(nameof(holds))] ref ViolationText otherwise)
    {
        if (!holds)
        {
            var violation = new ViolationException(rule, otherwise.Take());
            Tell("world", $"VIOLATED: {violation.Message}");
            _violation ??= violation;
        }
    }

    public void Tell(string who, string what)
    {
        if (!_options.IsTold)
        {
            return;
        }

        _story.Enqueue($"{NowMs / 1000.0,9:0.000} {who,-9} {what}");
        if (_story.Count > StoryLinesMax)
        {
            _story.Dequeue();
        }
    }

    public ILoggerFactory Loggers(string who) =>
        _options.IsTold ? new StoryLoggers(this, who) : NullLoggerFactory.Instance;

    /// <summary>Hazards that do not go with the others.</summary>
    private Hazards Excluded(int hosts) =>
        (Has(Hazards.PlannedWork) ? Hazards.Watchdog | Hazards.StorageFencing : hosts == 2 ? Hazards.StorageFencing
            : Hazards.None)
        | (Has(Hazards.PlannedWork) || Has(Hazards.StorageFencing)
            ? Hazards.StaleData | Hazards.PowerStrip
            : Hazards.None);

    private int DrawHosts() => _options.Aim == ClusterAim.Survivors || Random.Next(2) == 0 ? 2
        : Random.Next(2) == 0 ? 3
        : Has(Hazards.ManyHosts) ? 5 + HazardRandom.Next(3) : 4;

    private bool DeclareIfLed()
    {
        var isNewSecond = _lookedAtSecond < NowMs / 1000;
        _lookedAtSecond = NowMs / 1000;
        if (isNewSecond && Hosts.All(host => host.Core is { Raft.Status.HasQuorum: true }))
        {
            Operator.Declare();
        }

        return Operator.HasDeclared;
    }

    private void CheckLoops()
    {
        foreach (var host in Hosts)
        {
            SafetyOracle.Check(
                host.Core?.Failure is null, "no internal errors", $"on {host.Name}: {host.Core?.Failure}");
            if (!Has(Hazards.RandomPlanner) && _options is { Mistake: PlantedMistake.None, Scenario: null }
                && host.Core?.Snapshot.Reports.GetValueOrDefault(host.Name) is { } report)
            {
                SafetyOracle.Check(
                    // The planner does not know that a deleted resource, whose stop has to wait, is the same service.
                    report.PlannerFailure == "" && report.RefusedActions.Values
                        .All(why => why.Contains("the deleted", StringComparison.Ordinal)),
                    "plans respect the claims",
                    $"{report.PlannerFailure}{report.RefusedActions}");
            }
        }
    }
}
