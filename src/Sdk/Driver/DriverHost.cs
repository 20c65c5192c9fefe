using System.CommandLine;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microkernel.Driver.V1;
using Microkernel.Rpc;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>Serves one instance of a driver on its socket.</summary>
public sealed partial class DriverHost : IAsyncDisposable
{
    private readonly WebApplication _application;
    private readonly DriverHostOptions _options;
    private readonly DriverStopping _stopping = new();
    private readonly OperationGate _gate = new();
    // It listens from the start, not from the first question on.
    private readonly MetricCollector _metrics = new();
    private readonly SystemdNotice _notice = new();
    private readonly ILogger _logger;
    private readonly string _name;
    private readonly IdleMemory? _idle;
    private readonly IdleLine _idleLine;
    private readonly SoleInstance? _sole;
    private readonly HostChecker? _checker;
    private bool _published;

    internal DriverHost(
        DriverHostBuilder builder, DriverHostOptions options, ParseResult arguments, Func<bool>? hasWork)
    {
        _options = options;
        _name = builder.Name;
        SocketPath = options.SocketPath(builder.Name);
        var web = DriverApplication.CreateBuilder(DriverSocket.TemporaryPath(SocketPath));
        var state = new StateHub(builder.Time);
        var session = new DriverSession();
        State = state;
        web.Services.AddSingleton(builder.Time);
        web.Services.AddSingleton(session);
        web.Services.AddSingleton(state);
        web.Services.AddSingleton<IStatePublisher>(state);
        web.Services.AddSingleton(_gate);
        web.Services.AddSingleton(_stopping);
        web.Services.AddSingleton(new HostMetrics(_gate));
        web.Services.AddSingleton(_metrics);
        web.Services.AddSingleton<OperationRunner>();
        var folder = Path.Combine(options.DriverDirectory, builder.Name);
        var instance = new ActiveInstance(Path.Combine(folder, "generation"), session);
        session.Activated += instance.Record;
        web.Services.AddSingleton(new DriverDescription(
            builder.Name, builder.Version, Guid.NewGuid().ToString("N"), builder.Capabilities));
        web.Services.AddSingleton(_idleLine = new IdleLine(SocketPath, hasWork));
        web.Services.AddSingleton<DriverGrpcService>();
        web.Services.AddSingleton<ResourceGrpcService>();
        web.Services.AddSingleton<FencingGrpcService>();
        var loggers = DriverApplication.CreateLoggers(options.LogLevel);
        web.Services.AddSingleton(loggers);
        _logger = loggers.CreateLogger<DriverHost>();
        var setup = new DriverSetup(arguments, state, session, loggers, builder.Time);
        // Two instances of other drivers overlap on purpose during a swap.
        if (builder.Capabilities.Contains(Capability.Resources))
        {
            _sole = new SoleInstance(Path.Combine(folder, "acting"), session, _logger);
            session.Activated += _sole.TakeOver;
            session.Deactivated += _sole.Resign;
            web.Services.AddSingleton(_sole);
            web.Services.AddSingleton(new ActionGuard(new(options.ActionFolder(builder.Name)), instance, _sole));
        }

        if (builder.HostCheck?.Invoke(setup) is { } check)
        {
            _checker = new HostChecker(check, new CheckedResources(Path.Combine(folder, "checked")), state, setup);
            web.Services.AddSingleton(_checker);
        }

        if (builder.ConflictCheck?.Invoke(setup) is { } conflicts)
        {
            web.Services.AddSingleton(conflicts);
        }

        var resources = new AgentCatalogue<IResourceAgent>([.. builder.ResourceClasses.Select(make => make(setup))]);
        var fencing = new AgentCatalogue<IFenceAgent>([.. builder.FenceClasses.Select(make => make(setup))]);
        web.Services.AddSingleton(resources);
        web.Services.AddSingleton(fencing);
        web.Services.AddSingleton(new AgentDirectory(resources, fencing));
        foreach (var add in builder.Services)
        {
            add(web.Services, setup);
        }

        _application = web.Build();
        Map(builder);
        if (!builder.Capabilities.Contains(Capability.Heartbeat))
        {
            _idle = new IdleMemory(_gate, builder.Time);
        }
    }

    /// <summary>Path of the socket.</summary>
    public string SocketPath { get; }

    /// <summary>Takes what the driver sees change.</summary>
    public IStatePublisher State { get; }

    /// <summary>After <see cref="RunAsync"/>: where to wait until the driver is needed; null to end.</summary>
    internal Socket? WaitsOn { get; private set; }

    /// <summary>Starts to serve; when it returns, the socket is in its place and answers.</summary>
    /// <exception cref="IOException">
    /// The socket cannot be made, or a living process serves under the same name.
    /// </exception>
    public async Task StartAsync(CancellationToken cancellationToken = default)
    {
        DriverSocket.Prepare(SocketPath);
        await _application.StartAsync(cancellationToken);
        DriverSocket.Publish(SocketPath);
        _published = true;
        _notice.Ready();
        LogServing(_logger, _name, SocketPath);
    }

    /// <summary>Serves until SIGTERM, SIGINT or the token, then ends in order.</summary>
    public async Task RunAsync(CancellationToken cancellationToken = default)
    {
        var end = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Ask);
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Ask);
        using var cancelled = cancellationToken.Register(() => end.TrySetResult("cancelled"));
        await StartAsync(cancellationToken);
        await Task.WhenAny(end.Task, _idleLine.Connected);
        LogEnding(_logger, _name, end.Task.IsCompleted ? await end.Task : "nothing needs it");
        await StopAsync();
        WaitsOn = end.Task.IsCompleted ? null : await _idleLine.Connected;

        void Ask(PosixSignalContext signal)
        {
            signal.Cancel = true;
            end.TrySetResult(signal.Signal.ToString());
        }
    }

    /// <summary>Lets operations under way end within the drain timeout, then takes the socket away.</summary>
    public async Task StopAsync()
    {
        using var limit = new CancellationTokenSource(_options.DrainTimeout);
        try
        {
            await _gate.DrainAsync(limit.Token);
            _sole?.Resign();
        }
        catch (OperationCanceledException)
        {
            LogUndrained(_logger, _name, _gate.Count, _options.DrainTimeout.TotalSeconds);
        }
        if (_published)
        {
            DriverSocket.Withdraw(SocketPath);
        }

        _published = false;
        _stopping.Stop();
        await _application.StopAsync();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_published)
        {
            await StopAsync();
        }

        _idle?.Dispose();
        _checker?.Dispose();
        await _application.DisposeAsync();
        _metrics.Dispose();
        _notice.Dispose();
    }

    private void Map(DriverHostBuilder builder)
    {
        _application.MapUntyped<DriverGrpcService>();
        if (builder.Capabilities.Contains(Capability.Resources))
        {
            _application.MapUntyped<ResourceGrpcService>();
        }

        if (builder.Capabilities.Contains(Capability.Fencing))
        {
            _application.MapUntyped<FencingGrpcService>();
        }

        foreach (var map in builder.Endpoints)
        {
            map(_application);
        }
    }
}
