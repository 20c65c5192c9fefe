using Microkernel.Api.Admitting;
using Microkernel.Api.Alerts;
using Microkernel.Api.Applications;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Drills;
using Microkernel.Api.History;
using Microkernel.Api.Jobs;
using Microkernel.Api.Members;
using Microkernel.Api.Metrics;
using Microkernel.Api.Objects;
using Microkernel.Api.Operations;
using Microkernel.Api.Planning;
using Microkernel.Api.Probes;
using Microkernel.Api.Security;
using Microkernel.Api.Services;
using Microkernel.Api.StatusReporting;
using Microkernel.Api.Waiting;
using Microkernel.Api.WebConsole;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>Registers the API's controllers, and then its other services folder by folder.</summary>
internal static class ApiServices
{
    public static void Add(IServiceCollection services)
    {
        services.AddController<AlertFeeder>();
        services.AddController<HistoryRecorder>();
        services.AddController<LeaveRequests>();
        services.AddController<FenceCorrections>();
        services.AddController<Sessions>();
        services.AddController<SessionReview>();
        services.AddController<DataKeyHolder>();
        services.AddController<StatusFeed>();
        services.AddController<ProblemLog>();
        services.AddController<HostHealthMonitor>();
        services.AddController<BlackHoleMonitor>();
        services.AddController<FileFollower>();
        services.AddController<FileCertificates>();
        services.AddController<CheckFeeder>();

        services.AddLeaderController<NodeRemovalController>();
        services.AddLeaderController<SecurityHousekeeping>();
        services.AddLeaderController<TraitsRecorder>();

        services.AddSingleton<Admission>().AddSingleton<NodeSurvey>().AddSingleton<ImpactSurvey>()
            .AddSingleton<HostAnswers>();
        services.AddSingleton<AlertReceivers>();
        services.AddSingleton<Reloader>().AddSingleton<ReloadRequests>().AddAlias<IReportSource, FileFollower>()
            .AddAlias<IReportSource, FileCertificates>().AddAlias<IReportSource, CheckFeeder>();
        services.AddAlias<IFencingAudit, AuditTrail>();
        services.AddSingleton<NodeForwarder>();
        services.AddSingleton<DrillRouter>().AddSingleton<DrillDriverChecks>().AddSingleton<DrillWarnings>()
            .AddAlias<IObstacleSource, DrillRouter>().AddSingleton<IHostChecks, HostChecks>();
        services.AddSingleton<HistoryMetrics>().AddSingleton<HistorySources>().AddAlias<IHistory, HistoryRecorder>();
        services.AddSingleton<JobsSidecar>();
        services.AddSingleton<JoinHandler>().AddSingleton<RejoinHandler>().AddSingleton<NodeRemoval>()
            .AddSingleton<RemovalRequests>();
        services.AddSingleton<CoreMetrics>().AddSingleton<ScrapedStatus>().AddSingleton<MetricsPage>()
            .AddSingleton<DriverMetricsReader>();
        services.AddSingleton<AgentChecker>().AddSingleton<AgentInquiry>().AddSingleton<ManifestParser>()
            .AddSingleton<AgentLookup>().AddSingleton<ObjectWriter>().AddSingleton<ResourceRenamer>()
            .AddSingleton<PowerRequests>()
            .AddSingleton<DeviceOutages>().AddSingleton<ConfirmationCheck>()
            .AddSingleton<NodeAgentCatalogue>();
        services.AddSingleton<AgentCommandRunner>().AddSingleton<ResourceRequests>().AddSingleton<CoreUpgrade>();
        services.AddSingleton<PlanQuery>().AddSingleton<Observations>().AddSingleton<GoalWaiter>()
            .AddSingleton<GoalForecast>();
        services.AddSingleton<ReadinessEndpoint>().AddSingleton<ResourceHealthEndpoint>()
            .AddSingleton<VerdictEndpoint>().AddSingleton<IncidentServiceImpl>().AddSingleton<SilenceRequests>()
            .AddSingleton<AvailabilityServiceImpl>();
        services.AddSingleton<INodeClients, NodeClients>().AddSingleton<SecurityMetrics>()
            .AddSingleton<CallRateLimiter>().AddSingleton<AuthorizationInterceptor>()
            .AddSingleton<CertificateAuthorityStore>().AddSingleton<TokenIssuer>().AddSingleton<CertificateIssuer>()
            .AddSingleton<DataKeyRotation>();
        services.AddSingleton<LocalStatus>().AddSingleton<StatusBuilder>().AddSingleton<StartFailures>()
            .AddAlias<IReportSource, StartFailures>().AddAlias<IReportSource, BlackHoleMonitor>()
            .AddAlias<IReportSource, HostHealthMonitor>();
        services.AddSingleton<SupersededHosts>().AddAlias<IReportSource, SupersededHosts>();
        services.AddSingleton<ConsoleFiles>();
        services.AddSingleton<GuestDrivers>();
    }
}
