using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.History;
using Microkernel.Api.Members;
using Microkernel.Api.Operations;
using Microkernel.Api.Security;
using Microkernel.Api.Services;
using Microkernel.Consensus;
using Microkernel.Core.Histories;
using Microkernel.Core.Hosting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Sealing;
using Microkernel.Security.Tls;
using Microkernel.Store;
using Microkernel.Store.Replication;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// A whole core: the product's own services, on simulated consensus, clocks, drivers and calls. It starts the
/// same controllers as the product.
/// </summary>
#pragma warning disable CA1001 // Its token source has no timer, and lives as long as the world.
internal sealed class SimulatedCore
#pragma warning restore CA1001
{
    public const string Cluster = "simulated";

    /// <summary>No file can have this name: a core also deletes its note.</summary>
    private const string Nowhere = "/dev/null/self-fencing";

    private readonly ServiceProvider _services;
    private readonly List<Task> _loops = [];
    private readonly CancellationTokenSource _stopping = new();
    private Exception? _internalError;

    public SimulatedCore(
        ClusterWorld world, SimulatedHost host, SimulatedProcess process, HostTime time, StoreStateMachine machine,
        int epoch, int boot)
    {
        Process = process;
        Raft = new SimulatedRaft(world, host.Member, process, time);
        Sockets = new SimulatedSockets(world, host, time);
        var options = new CoreOptions
        {
            Node = host.Name,
            Cluster = Cluster,
            Insecure = world.Tls is null,
            Pki = world.Tls?.PkiOf(host) ?? new PkiDirectory(PkiDirectory.Default),
            SwapsDriversByItself = true,
            DriverManifests = Nowhere,
            DriverIdle = TimeSpan.FromSeconds(30),
            Watchdog = world.Has(Hazards.Watchdog) && !host.IsWitness ? "model" : "",
            WatchdogTimeout = host.Watchdog.Timeout,
            // As "mkctl join" writes it: without those that join later.
            InitialCluster = [.. world.Hosts.Take((int)host.Id)
                .Select(other => new ClusterMember(other.Name, other.Id, [$"{other.Name}:7400"], other.IsWitness))],
        };
        var lastContact = new LastContactTracker(time, TimeSpan.FromMilliseconds(host.Member.TickPeriodMs));
        host.Member.Heard = lastContact.Note;
        var log = new RaftReplicatedLog(() => Raft, options.Cluster);
        var identity = new NodeIdentity(
            options.Cluster, host.Name, $"{host.Name}-{epoch}", (ulong)epoch, "0.0.0", $"boot-{boot}");

        var services = new ServiceCollection();
        services.AddSingleton(world.Loggers(host.Name)).AddSingleton(typeof(ILogger<>), typeof(Logger<>));
        Tls = world.Tls is null ? null : TlsIdentity.Load(options.TlsFiles, time);
        CoreServices.Add(services, options, identity, Tls is null ? null : new(Tls, Cluster, world.Tls!.Metrics), time);
        CoreServices.AddRaft(services.AddSingleton<ICoreRestart>(host));
        // The simulation does not carry this question; RestoreTests puts it to real cores.
        services.AddSingleton<SupersessionCheck>((_, _, _, _) => Task.FromResult<string?>(null));
        if (world.Misreading.Mistake == PlantedMistake.UnfitLeaderStays)
        {
            services.Remove(services.Single(one =>
                (one.ImplementationInstance as ControllerEntry)?.Type == typeof(LeadershipTransferGuard)));
        }

        services.AddSingleton<SynchronizationContext>(process);
        services.AddSingleton(new Random(world.Random.Next())).AddSingleton<IDriverSockets>(Sockets)
            .AddSingleton<INodeClients>(new SimulatedNodes(world, host, time))
            .AddSingleton<Func<IWatchdogDevice>>(() => host.Watchdog.Open(process))
            .AddSingleton(new SelfFenceNote(Nowhere, time)).AddSingleton<IClaimFolder>(host.Claims)
            .AddSingleton<IQuorumNote>(host.QuorumNote)
            .AddSingleton<IHostProbe>(new SimulatedHostProbe(world, host, time))
            .AddSingleton(provider => new ActionThrottle(
                () => provider.GetRequiredService<ClusterTracker>().Current.Cluster.NodeActionLimit is > 0 and var limit
                    ? limit
                    : 4,
                time, provider.GetRequiredService<KernelContext>())
            {
                IsHostSaturated = () => world.Moods.StarvesDrivers,
            })
            .AddSingleton<IRaftMember>(Raft).AddSingleton(lastContact)
            .AddSingleton<IMemberLog>(new RaftMemberLog(Raft, host.RestoredRevision)).AddSingleton<MemberDirectory>()
            .AddSingleton(StoreOf(world, log, machine))
            .AddSingleton(new DataKeyRing(options.Insecure ? [] : DataKeyFile.Read(options.Pki.DataKeys)))
            .AddSingleton<AuditTrail>().AddSingleton<IncomingConnections>();
        services.AddSingleton<Planner>(input => world.Planner(input));

        _services = services.BuildServiceProvider(validateScopes: true);
        NodeService.BindService(Calls, ActivatorUtilities.CreateInstance<NodeServiceImpl>(_services));
        Microkernel.V1.NodeDriverService.BindService(Calls, Create<SimulatedAgentService>());
        GroupService.BindService(Calls, ActivatorUtilities.CreateInstance<GroupServiceImpl>(_services));
        Operations = ActivatorUtilities.CreateInstance<OperationServiceImpl>(_services, Get<TwoNodeTakeover>());
        Identity = new IdentityServiceImpl(
            null!, null!, null!, null!, null!, null!, Get<AuditTrail>(), Get<NodeRemoval>(), Get<RemovalRequests>(),
            null!, Get<IQuorum>(), Get<INodeClients>(), identity);
        Microkernel.V1.IdentityService.BindService(Calls, Identity);
        Get<ClusterTracker>().Follow(now => now.Objects, () => world.Agents?.Services.Declared(Snapshot));
        world.Meters.AddRange([Get<DriverMetrics>(), Get<FencingMetrics>(), Get<HistoryMetrics>()]);
        world.CoreStarting?.Invoke(this);
        Start();
    }

    public SimulatedProcess Process { get; }

    public SimulatedRaft Raft { get; }

    public SimulatedSockets Sockets { get; }

    /// <summary>What it shows and whom it trusts; null in a world without certificates.</summary>
    public TlsIdentity? Tls { get; }

    /// <summary>What it serves to the other cores.</summary>
    public CallTable Calls { get; } = new();

    /// <summary>What it does for operators.</summary>
    public OperationServiceImpl Operations { get; }

    /// <summary>Of this only the calls that take nodes out.</summary>
    public IdentityServiceImpl Identity { get; }

    public ClusterSnapshot Snapshot => Get<ClusterTracker>().Current;

    /// <summary>Tells its services to stop.</summary>
    public void Stop() => Get<KernelContext>().Post(_stopping.Cancel);

    public T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    /// <summary>Makes a part of the product that this core does not run by itself.</summary>
    public T Create<T>() => ActivatorUtilities.CreateInstance<T>(_services);

    /// <summary>Its first internal error; null while it has had none.</summary>
    public Exception? Failure => _stopping.IsCancellationRequested
        ? null
        : _internalError ?? _loops.Find(loop => loop.IsCompleted)?.Exception?.InnerException;

    private static IKeyValueStore StoreOf(ClusterWorld world, RaftReplicatedLog log, StoreStateMachine machine)
    {
        var store = new ReplicatedKeyValueStore(
            log, machine, new StoreOptions { TransactionOperationsMax = 100_000, RequestSizeBytesMax = 16 << 20 });
        return world.Misreading.Mistake == PlantedMistake.None
            ? store
            : new MistakenStore(store, world.Misreading.Mistake, world.Random);
    }

    private void Start()
    {
        Get<InternalErrors>().Reported += error => _internalError ??= error is PlantedException ? null : error;
        _loops.Add(Get<ControllerRuntime>().RunAsync(_services, ControllerScope.Node, _stopping.Token));
        if (Get<GrantRenewer>().IsNeeded)
        {
            _loops.Add(FeedAsync());
        }
    }

    /// <summary>The product has a thread for this.</summary>
    private async Task FeedAsync()
    {
        var feeder = Get<WatchdogFeeder>();
        while (true)
        {
            feeder.Reconcile();
            await Task.Delay(feeder.Interval, Get<TimeProvider>());
        }
    }
}
