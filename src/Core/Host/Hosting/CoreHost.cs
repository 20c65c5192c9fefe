using Grpc.AspNetCore.Web;
using Microkernel.Api.Alerts;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Configuration;
using Microkernel.Api.Drills;
using Microkernel.Api.Jobs;
using Microkernel.Api.Members;
using Microkernel.Api.Metrics;
using Microkernel.Api.Operations;
using Microkernel.Api.Probes;
using Microkernel.Api.Security;
using Microkernel.Api.Services;
using Microkernel.Api.StatusReporting;
using Microkernel.Api.WebConsole;
using Microkernel.Consensus;
using Microkernel.Core.Drivers;
using Microkernel.Core.Histories;
using Microkernel.Core.Rejoining;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Rpc;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>Puts the core together and runs it until it is told to stop.</summary>
internal static class CoreHost
{
    /// <summary>More connections would exhaust the core's memory.</summary>
    // Limit: Connections to one core.
    private const int ConnectionsMax = 10_000;

    private static readonly TimeSpan EndTimeout = TimeSpan.FromSeconds(2), RepeatInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Runs the core; answers the exit code: 0 after an orderly stop, 1 when a service failed;
    /// and the program that shall go on in its place, where there is one.
    /// </summary>
    /// <param name="load">Reads the settings, some of which change when the node rejoins.</param>
    /// <param name="ct">Stops it.</param>
    /// <exception cref="IOException">The log, the disk or a listener failed. The other nodes were told.</exception>
    public static async Task<(int ExitCode, string? Successor)> RunAsync(Func<CoreOptions> load, CancellationToken ct)
    {
        var options = load();
        Exception? ended = null;
        while (true)
        {
            try
            {
                if (ended is StateLostException || ended is null && Rejoiner.IsNeeded(options))
                {
                    options = await RejoinAsync(options, load, ended as StateLostException, ct);
                }

                return await RunAsync(options, ended as SupersededException, ct);
            }
            catch (Exception e) when (e is SupersededException or StateLostException)
            {
                // All that this core knows is of a log that no longer counts.
                ended = e;
            }
            catch (HistoryEndedException e)
            {
                await PauseAsync(e, isRepeated: ended?.Message == e.Message, ct);
                options = load();
                ended = e;
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return (0, null);
            }
            catch (Exception e)
            {
                await new RejoinClient(options, TimeProvider.System).ReportFailureAsync(e.Message, ct);
                throw;
            }
        }
    }

    private static async Task PauseAsync(Exception cause, bool isRepeated, CancellationToken ct)
    {
        if (!isRepeated)
        {
            await Console.Error.WriteLineAsync($"microkerneld: {cause.Message}", CancellationToken.None);
        }

        // This may repeat without a bound, and must not hold up the host's boot.
        using var notice = new SystemdNotice();
        notice.Ready();
        await Task.Delay(isRepeated ? RepeatInterval : TimeSpan.Zero, ct).Ended();
    }

    private static async Task<CoreOptions> RejoinAsync(
        CoreOptions options, Func<CoreOptions> load, StateLostException? lost, CancellationToken ct)
    {
        using var loggers = LoggerFactory.Create(logging => ConfigureLogging(logging, options));
        var rejoiner = new Rejoiner(TimeProvider.System, loggers.CreateLogger<Rejoiner>());
        if (lost is not null)
        {
            rejoiner.SetAside(options, lost);
        }

        // The wait has no bound, and must not hold up the host's boot.
        using var notice = new SystemdNotice();
        notice.Ready();
        return await rejoiner.RejoinAsync(load, isSure: lost is not null, ct);
    }

    private static async Task<(int ExitCode, string? Successor)> RunAsync(
        CoreOptions options, SupersededException? dropped, CancellationToken ct)
    {
        Directory.CreateDirectory(options.DataDirectory);
        var time = TimeProvider.System;
        await CloneGuard.WaitAsync(options, time, ct);
        // What is counted before the first scrape counts too.
        using var metrics = new MeterMetrics();
        using var loggers = LoggerFactory.Create(logging => ConfigureLogging(logging, options));
        using var priority = new ProcessPriority(options.Priority, loggers.CreateLogger<ProcessPriority>());
        priority.RaiseProcess();
        using var security = CoreSecurity.Load(options, loggers);
        var supersession = new Supersession(options, security.Dialer, time);
        if (await supersession.WaitAsync(ct))
        {
            throw new HistoryEndedException("this host is no longer superseded");
        }

        await using var store = await CoreStore.StartAsync(options, security, priority, time, loggers, ct);
        var members = new MemberDirectory(store.Members, options);
        security.Know(members);
        var historyCheck = supersession.CheckAsync(members.All, store.LogTerm, isActing: false, ct);

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        ConfigureLogging(builder.Logging, options);
        builder.WebHost.UseKestrelCore().UseSockets(sockets => sockets.UnsafePreferInlineScheduling = true);
        builder.WebHost.ConfigureKestrel(kestrel => Listen(kestrel, options, new ApiListener(
            security.Tls, security.Incoming, new TrustedProxies(options.TrustedProxies),
            () => kestrel.ApplicationServices.GetRequiredService<SecurityMetrics>())));
        // Streams to peers and clients never end by themselves, and the node must not be without a core for their sake.
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = EndTimeout);
        builder.Services.AddRoutingCore();
        AddGrpc(builder.Services);
        builder.Services.AddSingleton(members).AddSingleton(metrics).AddSingleton(supersession);
        builder.Services.AddSingleton(security.Keys).AddSingleton(security.Incoming).AddSingleton(security.Dialer);
        builder.Services.AddSingleton(store.Members);
        store.AddTo(builder.Services);
        CoreServices.Add(builder.Services, options, NodeIdentityFactory.Create(options), security.Tls, time);

        await using var app = builder.Build();
        Map(app, options);
        store.Map(app);
        await historyCheck;
        await app.StartAsync(ct);
        SocketAccess.Restrict(options.Socket, options.SocketGroup);
        using var notice = new SystemdNotice();
        notice.Ready();
        if (dropped is not null)
        {
            app.Services.GetRequiredService<EventRecorder>().Record(MembershipEvents.HistoryDropped(
                options.Node, members.Find(dropped.SurvivorId)?.Name ?? $"node {dropped.SurvivorId}", dropped.Entries,
                Path.Combine(RaftOptionsFactory.Options(options).DataDirectory, dropped.Folder)));
        }

        var shutdown = app.WaitForShutdownAsync(ct);
        var failure = ServiceFailure.WatchAsync(app.Services);
        await Task.WhenAny(shutdown, store.Completion);
        if (!store.Completion.IsFaulted)
        {
            var successor = await EndAsync(app, shutdown);
            if (ct.IsCancellationRequested || await failure is not { } service)
            {
                return (0, successor);
            }
            await Console.Error.WriteLineAsync(
                $"microkerneld: internal error in {service}; the log has the details", CancellationToken.None);
            return (1, null);
        }

        var cause = store.Completion.Exception.GetBaseException();
        if (cause is SupersededException or StateLostException or HistoryEndedException)
        {
            await EndAsync(app, shutdown);
            throw cause;
        }
        throw new IOException(cause.Message, store.Completion.Exception);
    }

    /// <summary>Waits for the shutdown, which stops each service once.</summary>
    private static async Task<string?> EndAsync(WebApplication app, Task shutdown)
    {
        app.Lifetime.StopApplication();
        await shutdown;
        // The server has used up the time for stopping, so the host has not waited for the loops.
        await Task.WhenAll(app.Services.GetServices<IHostedService>().OfType<BackgroundService>()
            .Select(loop => loop.ExecuteTask ?? Task.CompletedTask)).WaitAsync(EndTimeout).Ended();
        return app.Services.GetRequiredService<CoreUpgrade>().Successor;
    }

    private static void ConfigureLogging(ILoggingBuilder logging, CoreOptions options)
    {
        logging.AddSimpleConsole(console =>
        {
            console.SingleLine = true;
            console.UseUtcTimestamp = true;
            console.TimestampFormat = "yyyy-MM-ddTHH:mm:ss.fffZ ";
        });
        JournalFormatter.UseIfConnected(logging, descriptor: 1);
        logging.SetMinimumLevel(options.LogLevel);
        logging.AddFilter("Microsoft", LogLevel.Warning);
        // While this logs at any level, each request gets a scope and an activity.
        logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        logging.AddFilter("Grpc", LogLevel.Error);
    }

    private static void Map(WebApplication app, CoreOptions options)
    {
        app.Services.GetRequiredService<CoreMetrics>();
        app.Services.GetRequiredService<RuntimeMetrics>();
        var proxies = new TrustedProxies(options.TrustedProxies);
        app.Use(next => context => proxies.PassAsync(context, next));
        app.Use(next => context => CrossOrigin.PassAsync(context, next));
        var files = app.Services.GetRequiredService<ConsoleFiles>();
        app.Use(next => context => files.PassAsync(context, next));
        // What browsers speak. It comes before the gate, so that they can read a refusal.
        app.UseGrpcWeb(new GrpcWebOptions { DefaultEnabled = true });
        var gate = app.Services.GetRequiredService<AuthorizationInterceptor>();
        app.Use(next => context => gate.PassAsync(context, next));
        app.Use(next => context => MalformedMessages.PassAsync(context, next));
        var audit = app.Services.GetRequiredService<AuditInterceptor>();
        app.MapUntyped<NodeServiceImpl>();
        app.MapUntyped<RecipeServiceImpl>(audit);
        app.MapUntyped<GuestServiceImpl>(audit);
        app.MapUntyped<ObjectServiceImpl>(audit);
        app.MapUntyped<ClusterServiceImpl>();
        app.MapUntyped<OperationServiceImpl>(audit);
        app.MapUntyped<EventServiceImpl>();
        app.MapUntyped<IncidentServiceImpl>();
        app.MapUntyped<AvailabilityServiceImpl>();
        app.MapUntyped<JobServiceImpl>(audit);
        app.MapUntyped<FencingServiceImpl>();
        app.MapUntyped<DrillServiceImpl>(audit);
        app.MapUntyped<HistoryServiceImpl>();
        app.MapUntyped<IdentityServiceImpl>(audit);
        // A limit of its own needs the typed form.
        app.MapGrpcService<SignInServiceImpl>();
        app.MapUntyped<AuditServiceImpl>();
        app.MapUntyped<TrustServiceImpl>();
        app.MapUntyped<NodeDriverServiceImpl>(audit);
        app.MapUntyped<GroupServiceImpl>();
        app.MapUntyped<FactsServiceImpl>();
        app.MapUntyped<HealthServiceImpl>();
        app.MapGrpcReflectionService();
        app.MapMethods("/metrics", ["GET", "HEAD"], app.Services.GetRequiredService<MetricsPage>().AnswerAsync);
        app.MapMethods(
            ReadinessEndpoint.Path, ["GET", "HEAD"], app.Services.GetRequiredService<ReadinessEndpoint>().AnswerAsync);
        app.MapMethods(ReadinessEndpoint.Path + "/{kind}/{name?}", ["GET", "HEAD"],
            app.Services.GetRequiredService<VerdictEndpoint>().AnswerAsync);
        // HAProxy asks by OPTIONS unless it is told otherwise.
        foreach (var path in (string[])[ResourceHealthEndpoint.Active, ResourceHealthEndpoint.Promoted])
        {
            app.MapMethods(path + "{name}", ["GET", "HEAD", "OPTIONS"], app.Services
                .GetRequiredService<ResourceHealthEndpoint>().AnswerAsync);
        }
    }

    private static void Listen(KestrelServerOptions kestrel, CoreOptions options, ApiListener api)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(options.Socket)!);
        // Kestrel does not bind over the socket that a killed core left behind.
        File.Delete(options.Socket);
        api.ListenNetwork(kestrel, options.Listen);
        api.ListenLocal(kestrel, options.Socket);
        kestrel.Listen(options.MetricsListen, endPoint => endPoint.Protocols = HttpProtocols.Http1);
        kestrel.Limits.MaxRequestBodySize = null;
        kestrel.Limits.MinRequestBodyDataRate = null;
        kestrel.Limits.MaxConcurrentConnections = ConnectionsMax;
    }

    private static void AddGrpc(IServiceCollection services)
    {
        services.AddSingleton<ErrorTruncation>();
        services.AddGrpc(grpc =>
        {
            grpc.MaxReceiveMessageSize = Limits.MessageBytes;
            grpc.Interceptors.Add<ErrorTruncation>();
        });
        services.AddApiReflection();
        services.AddSingleton<AuditTrail>().AddSingleton<AuditInterceptor>();
        services.AddGrpc().AddServiceOptions<SignInServiceImpl>(
            service => service.MaxReceiveMessageSize = SignInServiceImpl.RequestBytesMax);
    }
}
