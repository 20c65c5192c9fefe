using System.Diagnostics.CodeAnalysis;
using Microkernel.Api;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Consensus;
using Microkernel.Core.Drivers;
using Microkernel.Core.Drivers.Supervision;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Core.Histories;
using Microkernel.Core.Machine;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Security.Tls;
using Microkernel.Store;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>Registers all that a core runs, apart from its store and listeners. The simulation calls it too.</summary>
internal static class CoreServices
{
    public static void Add(
        IServiceCollection services, CoreOptions options, NodeIdentity self, TlsOptionsFactory? tls, TimeProvider time)
    {
        KernelServices.Add(services);
        ApiServices.Add(services);
        if (tls is not null)
        {
            services.AddSingleton(tls).AddSingleton<NodeCertificateRenewer>().AddController<TrustReloader>();
            services.AddController<RevocationKeeper>();
        }

        services.AddController<DriverSwapper>();
        services.AddController<DriverSupervisor>();
        services.AddController<IdleDrivers>();
        services.AddSingleton<DriverLauncher>().AddSingleton<DriverDetails>().AddSingleton<SwapTargets>()
            .AddSingleton<IResourceInventory, ResourceInventory>().AddSingleton<DriverEvents>();
        AddSettings(services, options, self, time);
        // They stop in reverse: the node's report must still be able to say that the watchdog is gone.
        services.AddHostedService<ControllerHost>();
        services.AddSingleton<WatchdogFeeder>().AddAlias<IHostedService, WatchdogFeeder>();
    }

    /// <summary>Registers what only the embedded store needs.</summary>
    public static void AddRaft(IServiceCollection services) => services.AddSingleton<IQuorum, RaftQuorum>()
        .AddSingleton<ArbitratedTakeover>().AddController<TwoNodeTakeover>().AddController<VoterReconciler>()
        .AddController<UnsharedChanges>().AddSingleton<UnfinishedRestore>().AddController<SupersessionMonitor>()
        .AddController<LeaselessRestart>().AddController<DifferingFiles>().AddAlias<IReportSource, DifferingFiles>();

    /// <summary>Registers the settings, and the services that are made from them or by hand.</summary>
    private static void AddSettings(
        IServiceCollection services, CoreOptions options, NodeIdentity self, TimeProvider time)
    {
        services.AddSingleton(new SynchronizationContext());
        services.AddSingleton(new ClusterSnapshot(ApiTables.All));
        services.AddScoped(provider => provider.GetRequiredService<Leadership>().Token!);
        services.AddSingleton(time);
        services.AddSingleton(Random.Shared);
        services.AddSingleton(options).AddSingleton<KernelOptions>(options);
        services.AddSingleton(self);
        services.AddSingleton(new CoreHandshake(self.Cluster, self.Node, self.CoreEpoch, self.Version, options.Socket));
        services.AddSingleton(provider => new StateWriter(
            provider.GetRequiredService<IKeyValueStore>(), provider.GetRequiredService<ClusterTracker>())
        {
            RequestBytes = options.ExternalStore is null ? Limits.StoreRequestBytes : Limits.EtcdRequestBytes,
        });
        services.AddSingleton<Planner>(Scheduling.Scheduler.Plan);
        services.AddSingleton(provider => ThrottleOf(provider, time));
        services.AddSingleton<IHostProbe, HostProbe>();
        services.AddSingleton<IClaimFolder>(
            new ClaimFolder(Path.Join(Path.GetDirectoryName(options.Socket), "claims", self.Node)));
        services.AddSingleton<IQuorumNote>(
            new QuorumNote(Path.Join(Path.GetDirectoryName(options.Socket), $"{self.Node}.quorum")));
        services.AddSingleton(provider => new TermGuard(() => provider.GetRequiredService<IQuorum>().Term));
        services.AddSingleton<IDriverSockets>(_ => new DriverDirectory(options.DriverDirectory, time));
        services.AddSingleton(new SelfFenceNote(Path.Combine(options.DataDirectory, DataNames.SelfFencing), time));
        services.AddSingleton<Func<IWatchdogDevice>>(() => LinuxWatchdog.Open(
            options.Watchdog, options.WatchdogTimeout));
        services.AddSingleton(provider => new ControlGroups(provider.GetRequiredService<ILogger<ControlGroups>>()));
        services.AddSingleton(new SwapPolicy(options.SwapsDriversByItself));
        services.AddSingleton(new DriverDemand(SidecarClients.NeededBy));
        services.AddSingleton(new SupervisorOptions(
            options.DriverManifests, Path.Combine(options.DataDirectory, DataNames.DriverVersions),
            SupervisorOptions.LookIntervalDefault));
    }

    private static ActionThrottle ThrottleOf(IServiceProvider services, TimeProvider time)
    {
        var tracker = services.GetRequiredService<ClusterTracker>();
        var pressure = new HostPressure(time);
        return new ActionThrottle(
            () => ActionBudget.Of(
                Environment.ProcessorCount, pressure.Processors, tracker.Current.Cluster.NodeActionLimit),
            time, services.GetRequiredService<KernelContext>())
        {
            IsHostSaturated = () => pressure.Processors >= 0.9,
        };
    }
}
