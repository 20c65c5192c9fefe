using System.Diagnostics.CodeAnalysis;
using Microkernel.Api;
using Microkernel.Api.Admitting;
using Microkernel.Api.Alerts;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Drills;
using Microkernel.Api.History;
using Microkernel.Api.Members;
using Microkernel.Api.Metrics;
using Microkernel.Api.Objects;
using Microkernel.Api.Operations;
using Microkernel.Api.Planning;
using Microkernel.Api.Probes;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Api.WebConsole;
using Microkernel.Core.Drivers;
using Microkernel.Core.Drivers.Supervision;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Kernel;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.ProcessGroups;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Kernel.Transitions;
using Microkernel.Kernel.Transitions.Notifications;
using Microkernel.Model;
using Microkernel.Security.Tls;
using Microkernel.Store;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>Registers the core's services, apart from its store and its listeners.</summary>
internal static class CoreServices
{
    public static void Add(
        IServiceCollection services, CoreOptions options, NodeIdentity self, TlsOptionsFactory? tls, TimeProvider time)
    {
        services.AddSingleton(new SynchronizationContext()).AddSingleton<KernelContext>();
        services.AddSingleton<InternalErrors>().AddSingleton<ControllerRuntime>().AddSingleton<RuntimeMetrics>();
        services.AddHostedService<ControllerHost>();
        services.AddSingleton(new ClusterSnapshot(ApiTables.All)).AddSingleton<ClusterTracker>();
        services.AddController<StoreFollower>().AddController<Leadership>();
        services.AddScoped(provider => provider.GetRequiredService<Leadership>().Token!).AddScoped<LeaderWriter>();
        services.AddScoped<MemberRecorder>();
        AddSecurity(services, tls);
        services.AddController<AlertFeeder>();
        services.AddSingleton(time);
        services.AddSingleton(Random.Shared);
        services.AddSingleton(options);
        services.AddSingleton(self);
        services.AddSingleton(new CoreHandshake(self.Cluster, self.Node, self.CoreEpoch, self.Version, options.Socket));
        services.AddSingleton(provider => new StateWriter(
            provider.GetRequiredService<IKeyValueStore>(), provider.GetRequiredService<ClusterTracker>())
        {
            RequestBytes = options.ExternalStore is null ? Limits.StoreRequestBytes : Limits.EtcdRequestBytes,
        });
        services.AddSingleton<PeerTable>().AddSingleton<PeerInquiry>().AddScoped<SilenceChecker>();
        services.AddSingleton<FenceDeviceClient>();
        services.AddSingleton<WatchdogFence>();
        services.AddSingleton<FenceDeviceDispatcher>();
        services.AddSingleton<FencingLevels>();
        services.AddSingleton<InFlightFencing>();
        services.AddSingleton<FencingHistory>();
        services.AddAlias<IFencingAudit, AuditTrail>();
        services.AddSingleton<FencingMetrics>();
        services.AddSingleton<FencingCoordinator>();
        services.AddSingleton<FenceAgentMetadataStore>();
        services.AddSingleton<UnfencedDevices>();
        services.AddScoped<Unfencer>();
        services.AddSingleton<INodeClients, NodeClients>();
        services.AddSingleton<TransitionPublisher>();
        services.AddScoped<ActionDispatcher>();
        services.AddScoped<CloneNotifier>();
        services.AddScoped<TransitionExecutor>();
        services.AddSingleton<PlanQuery>().AddSingleton<StoreHistory>();
        services.AddSingleton<Planner>(Scheduling.Scheduler.Plan).AddScoped<LeaderPlanner>();
        services.AddSingleton<Admission>().AddSingleton<NodeSurvey>();
        services.AddSingleton(provider => ThrottleOf(provider, time));
        services.AddSingleton<AgentCaller>();
        services.AddSingleton<ResourceAgentMetadata>();
        services.AddSingleton<DriverGracePeriod>().AddSingleton<UnansweredActionPolicy>();
        services.AddSingleton<ResourceRunner>();
        services.AddSingleton<AgentCommandRunner>();
        services.AddSingleton<LocalNode>();
        services.AddSingleton<HostClaims>().AddSingleton<ClaimRestorer>().AddSingleton<HiddenCopies>();
        services.AddSingleton<IClaimFolder>(
            new ClaimFolder(Path.Join(Path.GetDirectoryName(options.Socket), "claims", self.Node)));
        services.AddSingleton<AgentChecker>().AddSingleton<ManifestParser>();
        services.AddSingleton<RemoteAgentLookup>();
        services.AddSingleton<AgentTraitsLookup>();
        services.AddSingleton<DrillRouter>().AddSingleton<DrillDriverChecks>().AddSingleton<DrillWarnings>();
        services.AddSingleton<ObjectWriter>().AddSingleton<ResourceRenamer>().AddSingleton<ResourceRequests>();
        services.AddSingleton<WaitingHosts>()
            .AddAlias<IReportSource, WaitingHosts>();
        services.AddSingleton<LocalStatus>().AddSingleton<StatusBuilder>();
        services.AddController<StatusFeed>();
        services.AddSingleton<ConsoleFiles>();
        services.AddSingleton<CoreMetrics>();
        services.AddSingleton<ScrapedStatus>();
        services.AddSingleton<MetricsPage>();
        services.AddSingleton<ReadinessEndpoint>().AddSingleton<ResourceHealthEndpoint>()
            .AddSingleton<AlertReceivers>();
        services.AddController<ProblemLog>();
        services.AddSingleton(provider => new TermGuard(() => provider.GetRequiredService<IQuorum>().Term));
        services.AddSingleton<IDriverSockets>(_ => new DriverDirectory(options.DriverDirectory, time));
        services.AddController<DriverRegistry>();
        AddHistory(services);
        services.AddController<EventRecorder>();
        services.AddLeaderController<TableTrimmer>();
        services.AddController<LocalResources>();
        services.AddController<AttributeWriter>();
        services.AddSingleton(new SelfFenceNote(Path.Combine(options.DataDirectory, "self-fencing"), time));
        services.AddSingleton<Func<IWatchdogDevice>>(() => LinuxWatchdog.Open(
            options.Watchdog, options.WatchdogTimeout));
        services.AddController<HeartbeatConfigurator>();
        services.AddController<GracefulLeave>();
        services.AddSingleton<PendingLeave>();
        services.AddController<LeaveRequests>();
        services.AddController<LeadershipTransferGuard>();
        services.AddLeaderController<LeaderHousekeeping>();
        services.AddController<GrantRenewer>();
        AddArbitration(services);
        AddReportSources(services);
        services.AddController<ResourceWorkers>();
        services.AddController<FileReconciler>();
        services.AddController<QuorumGuard>();
        services.AddController<StorageFencedGuard>();
        services.AddLeaderController<FenceDeviceMonitor>();
        services.AddLeaderController<LeaderController>();
        services.AddSingleton<GroupStore>().AddSingleton<GroupMembers>();
        services.AddLeaderController<GroupMemberEvictor>();
        AddDriverCare(services, options);
        services.AddController<NodeReporter>();
        AddHosted<WatchdogFeeder>(services);
    }

    /// <summary>Registers what only the embedded store needs.</summary>
    public static void AddRaft(IServiceCollection services) => services.AddSingleton<IQuorum, RaftQuorum>()
        .AddSingleton<ArbitratedTakeover>().AddController<TwoNodeTakeover>().AddController<VoterReconciler>();

    private static void AddArbitration(IServiceCollection services)
    {
        services.AddSingleton<ArbiterClient>();
        services.AddController<ArbiterLease>();
        services.AddAlias<ILeaseHolder, ArbiterLease>();
        services.AddController<ArbiterMonitor>();
        services.AddAlias<IReportSource, ArbiterMonitor>();
        services.AddLeaderController<ArbiterController>();
    }

    private static void AddHistory(IServiceCollection services)
    {
        services.AddSingleton<HistoryMetrics>();
        services.AddSingleton<OperationRecorder>();
        services.AddSingleton<PlanHistory>();
        services.AddSingleton<HistorySources>();
        services.AddController<HistoryRecorder>();
        services.AddAlias<IHistory, HistoryRecorder>();
    }

    private static ActionThrottle ThrottleOf(IServiceProvider services, TimeProvider time)
    {
        var tracker = services.GetRequiredService<ClusterTracker>();
        var pressure = new HostPressure(time);
        return new ActionThrottle(
            () => ActionBudget.Of(
                Environment.ProcessorCount, pressure.Processors, tracker.Current.Cluster.NodeActionLimit),
            time, services.GetRequiredService<KernelContext>());
    }

    private static void AddDriverCare(IServiceCollection services, CoreOptions options)
    {
        services.AddSingleton<DriverMetrics>();
        services.AddSingleton(provider => new ControlGroups(provider.GetRequiredService<ILogger<ControlGroups>>()));
        services.AddSingleton<DriverLauncher>();
        services.AddSingleton<DriverMetricsReader>();
        services.AddSingleton<DriverDetails>();
        services.AddSingleton<NodeAgentCatalogue>();
        services.AddSingleton<SwapTargets>();
        services.AddSingleton<NodeForwarder>();
        services.AddSingleton<CoreUpgrade>();
        services.AddSingleton<IResourceInventory, ResourceInventory>();
        services.AddAlias<IHeartbeatHandover, HeartbeatConfigurator>();
        services.AddSingleton(new SwapPolicy(options.SwapsDriversByItself));
        services.AddController<DriverSwapper>();
        services.AddSingleton(new DriverDemand(SidecarClients.NeededBy));
        services.AddSingleton(new SupervisorOptions(options.DriverManifests, SupervisorOptions.LookIntervalDefault));
        services.AddSingleton<DriverEvents>();
        services.AddController<DriverSupervisor>();
        services.AddController<IdleDrivers>();
    }

    /// <summary>What puts its part into this node's report.</summary>
    private static void AddReportSources(IServiceCollection services)
    {
        services.AddSingleton<IReportSource, DriverReports>();
        services.AddSingleton<PlanFaults>()
            .AddAlias<IReportSource, PlanFaults>();
        services.AddAlias<IReportSource, HeartbeatConfigurator>();
        services.AddAlias<IReportSource, GracefulLeave>();
        services.AddAlias<IReportSource, WatchdogFeeder>();
        services.AddAlias<IReportSource, UnfencedDevices>();
        services.AddSingleton<LocalFiles>()
            .AddAlias<IReportSource, LocalFiles>();
        services.AddController<CoreHealthMonitor>();
        services.AddAlias<IReportSource, CoreHealthMonitor>();
        services.AddController<HostHealthMonitor>();
        services.AddAlias<IReportSource, HostHealthMonitor>();
    }

    public static void AddHosted<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] T>(
        IServiceCollection services, Func<IServiceProvider, T>? create = null)
        where T : class, IHostedService
    {
        if (create is null)
        {
            services.AddSingleton<T>();
        }
        else
        {
            services.AddSingleton(create);
        }

        services.AddHostedService(provider => provider.GetRequiredService<T>());
    }

    private static void AddSecurity(IServiceCollection services, TlsOptionsFactory? tls)
    {
        services.AddSingleton<SecretVault>();
        services.AddSingleton<SecurityMetrics>();
        services.AddSingleton<CallRateLimiter>();
        services.AddSingleton<AuthorizationInterceptor>();
        services.AddSingleton<CertificateAuthorityStore>();
        services.AddSingleton<TokenIssuer>();
        services.AddController<Sessions>();
        services.AddSingleton<CertificateIssuer>();
        services.AddSingleton<JoinHandler>().AddSingleton<RejoinHandler>();
        services.AddSingleton<NodeRemoval>();
        services.AddSingleton<RemovalRequests>();
        services.AddLeaderController<NodeRemovalController>();
        services.AddController<DataKeyHolder>();
        services.AddSingleton<DataKeyRotation>();
        services.AddLeaderController<SecurityHousekeeping>();
        if (tls is null)
        {
            return;
        }

        services.AddSingleton(tls);
        services.AddSingleton<NodeCertificateRenewer>();
        services.AddController<TrustReloader>();
    }
}
