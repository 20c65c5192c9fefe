using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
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
using Microkernel.Kernel.Transitions;
using Microkernel.Kernel.Transitions.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>Registers the kernel's controllers, and then its other services folder by folder.</summary>
internal static class KernelServices
{
    public static void Add(IServiceCollection services)
    {
        services.AddController<ArbiterLease>();
        services.AddController<ArbiterMonitor>();
        services.AddController<AttributeWriter>();
        services.AddController<DriverRegistry>();
        services.AddController<EventRecorder>();
        services.AddController<StorageFencedGuard>();
        services.AddController<LateRequests>();
        services.AddController<RivalProbe>().AddAlias<IReportSource, RivalProbe>();
        services.AddController<WatchdogSuspension>();
        services.AddController<HeartbeatConfigurator>();
        services.AddController<CoreHealthMonitor>();
        services.AddController<GracefulLeave>();
        services.AddController<LeadershipTransferGuard>();
        services.AddController<NodeObserver>();
        services.AddController<QuorumGuard>();
        services.AddController<LoneRecovery>();
        services.AddController<NodeReporter>();
        services.AddController<LocalResources>();
        services.AddController<GrantRenewer>();
        services.AddController<ResourceWorkers>();
        services.AddController<FileReconciler>();
        services.AddController<StoreFollower>();
        services.AddController<Leadership>();

        services.AddLeaderController<ArbiterController>();
        services.AddLeaderController<TableTrimmer>();
        services.AddLeaderController<FenceDeviceMonitor>();
        services.AddLeaderController<HeldNodeMonitor>();
        services.AddLeaderController<PowerRestorer>();
        services.AddLeaderController<LeaderHousekeeping>();
        services.AddLeaderController<LeftoverCollector>();
        services.AddLeaderController<GroupMemberEvictor>();
        services.AddLeaderController<LeaderController>();

        services.AddSingleton<ArbiterClient>().AddAlias<ILeaseHolder, ArbiterLease>()
            .AddAlias<IReportSource, ArbiterMonitor>();
        services.AddSingleton<HostClaims>();
        services.AddSingleton<DriverGracePeriod>().AddSingleton<DriverMetrics>()
            .AddSingleton<DriverReports>().AddAlias<IReportSource, DriverReports>();
        services.AddSingleton<FenceDeviceClient>().AddSingleton<WatchdogFence>().AddSingleton<FenceDeviceDispatcher>()
            .AddSingleton<FencingLevels>().AddSingleton<InFlightFencing>().AddSingleton<FencingHistory>()
            .AddSingleton<FencingMetrics>().AddSingleton<FencingCoordinator>().AddSingleton<FenceAgentMetadataStore>()
            .AddSingleton<FencingRecorder>().AddSingleton<PowerInquiry>().AddSingleton<SwitchingTimes>()
            .AddSingleton<DeviceCheck>().AddSingleton<DeviceProbe>().AddSingleton<DeviceCheckRecorder>()
            .AddSingleton<DeviceCredibility>().AddSingleton<PowerGlance>()
            .AddAlias<IReportSource, LateRequests>()
            .AddSingleton<UnfencedDevices>().AddScoped<Unfencer>().AddAlias<IReportSource, UnfencedDevices>();
        services.AddSingleton<PeerInquiry>().AddAlias<IHeartbeatHandover, HeartbeatConfigurator>()
            .AddAlias<IReportSource, HeartbeatConfigurator>();
        services.AddAlias<IReportSource, CoreHealthMonitor>();
        services.AddScoped<MemberRecorder>().AddSingleton<SilenceChecker>().AddSingleton<PendingLeave>()
            .AddSingleton<NearMisses>().AddAlias<IReportSource, NearMisses>().AddAlias<IReportSource, NodeObserver>()
            .AddAlias<IReportSource, GracefulLeave>();
        services.AddSingleton<GroupStore>().AddSingleton<GroupMembers>();
        services.AddSingleton<AgentCaller>().AddSingleton<ResourceAgentMetadata>()
            .AddSingleton<UnansweredActionPolicy>().AddSingleton<ResourceRunner>().AddSingleton<LocalNode>()
            .AddSingleton<ClaimRestorer>().AddSingleton<HiddenCopies>().AddSingleton<OperationRecorder>()
            .AddSingleton<LocalFiles>().AddAlias<IReportSource, LocalFiles>();
        services.AddSingleton<ControllerRuntime>().AddSingleton<RuntimeMetrics>();
        services.AddAlias<IReportSource, WatchdogFeeder>().AddAlias<IReportSource, WatchdogSuspension>();
        services.AddSingleton<ClusterTracker>().AddScoped<LeaderWriter>().AddSingleton<PeerTable>()
            .AddSingleton<StoreHistory>().AddSingleton<WaitingHosts>().AddAlias<IReportSource, WaitingHosts>()
            .AddSingleton<SecretVault>();
        services.AddSingleton<KernelContext>().AddSingleton<InternalErrors>();
        services.AddScoped<DepartedNodes>();
        services.AddAlias<IFailover, TransitionPublisher>();
        services.AddSingleton<TransitionPublisher>().AddScoped<ActionDispatcher>().AddScoped<CloneNotifier>()
            .AddScoped<TransitionExecutor>().AddScoped<LeaderPlanner>().AddSingleton<PlanHistory>()
            .AddSingleton<PlanFaults>().AddAlias<IReportSource, PlanFaults>();
    }
}
