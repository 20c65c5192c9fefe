using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Threading;
using Microkernel.Notify.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>The connection to one driver instance: connect, handshake, activate, watch, and reconnect.</summary>
internal sealed partial class DriverConnection : IAsyncDisposable
{
    /// <summary>Versions of the protocol that this core speaks, the preferred first.</summary>
    private static readonly uint[] ProtocolVersions = [1];

    private static readonly TimeSpan RedialMin = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RedialMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan BeatInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    private readonly IDisposable _channel;
    private readonly IDriverSockets _sockets;

    /// <summary>For the calls that keep up the connection: they neither wake the driver nor count as use.</summary>
    private readonly DriverService.DriverServiceClient _ungated;

    private readonly IDriverObserver _observer;
    private readonly CoreHandshake _core;
    private readonly Random _random;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _run;
    private volatile DriverConnectionState _connectionState;

    public DriverConnection(
        string socketPath, IDriverSockets sockets, CoreHandshake core, IDriverObserver observer, Random random,
        TimeProvider time, ILogger logger)
    {
        SocketPath = socketPath;
        _sockets = sockets;
        _core = core;
        _random = random;
        _observer = observer;
        _time = time;
        _logger = logger;
        Name = Path.GetFileName(Path.GetDirectoryName(socketPath)) ?? "";
        _connectionState = new DriverConnectionState(
            DriverState.Unreachable, "not greeted yet", time.GetUtcNow(), 0, time.GetTimestamp());
        Known = new DriverStateCache(time);
        (var line, _channel) = sockets.Open(socketPath, process => ServedBy = process);
        _gate = new IdleGate(time);
        _ungated = new DriverService.DriverServiceClient(new DriverCallInvoker(line));
        var invoker = new DriverCallInvoker(line, _gate);
        Control = new DriverService.DriverServiceClient(invoker);
        Resources = new ResourceService.ResourceServiceClient(invoker);
        Fencing = new FencingService.FencingServiceClient(invoker);
        Drill = new Microkernel.V1.DrillService.DrillServiceClient(invoker);
        Heartbeat = new HeartbeatService.HeartbeatServiceClient(invoker);
        Arbiter = new ArbiterService.ArbiterServiceClient(invoker);
        Files = new FileService.FileServiceClient(invoker);
        Journal = new JournalService.JournalServiceClient(invoker);
        Notify = new NotifyService.NotifyServiceClient(invoker);
        Authentication = new AuthenticationService.AuthenticationServiceClient(invoker);
        _run = RunAsync();
    }

    public string SocketPath { get; }

    /// <summary>Name that the socket's directory gives it; the handshake must say the same.</summary>
    public string Name { get; }

    /// <summary>Name of the instance: its socket's without ".sock".</summary>
    public string InstanceName => Path.GetFileNameWithoutExtension(SocketPath);

    /// <summary>The process that made the socket, as the kernel says; null before the first connection.</summary>
    public int? ServedBy { get; private set; }

    /// <summary>What the driver said of itself; null until the first handshake.</summary>
    public HandshakeResponse? Handshake { get; private set; }

    /// <summary>How it stands, all at one moment; the properties below are its parts.</summary>
    public DriverConnectionState Current => _connectionState;

    public DriverState State => _connectionState.State;

    public string Reason => _connectionState.Reason;

    public DateTimeOffset Since => _connectionState.Since;

    public ulong Generation => _connectionState.Generation;

    /// <summary>What the driver told on its stream; it stays, with its age, when the stream breaks.</summary>
    public DriverStateCache Known { get; }

    public DriverService.DriverServiceClient Control { get; }

    public ResourceService.ResourceServiceClient Resources { get; }

    public FencingService.FencingServiceClient Fencing { get; }

    public Microkernel.V1.DrillService.DrillServiceClient Drill { get; }

    public HeartbeatService.HeartbeatServiceClient Heartbeat { get; }

    public ArbiterService.ArbiterServiceClient Arbiter { get; }

    public FileService.FileServiceClient Files { get; }

    public JournalService.JournalServiceClient Journal { get; }

    public NotifyService.NotifyServiceClient Notify { get; }

    public AuthenticationService.AuthenticationServiceClient Authentication { get; }

    /// <summary>Nobody listens on the socket: the process that made it is gone.</summary>
    public bool IsAbandoned { get; private set; }

    public bool Has(Capability capability) => Handshake?.Capabilities.Contains(capability) == true;

    public async ValueTask DisposeAsync()
    {
        Stop();
        await _run;
        _channel.Dispose();
        _stop.Dispose();
    }

    /// <summary>Activates the instance, or makes it an observer.</summary>
    public async Task ActivateAsync(ulong generation, Activation activation, CancellationToken ct)
    {
        await Control.ActivateAsync(
            new ActivateRequest { Generation = generation, Activation = activation },
            deadline: _time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        Become(activation == Activation.Active ? DriverState.Active : DriverState.Observer, "", generation);
    }

    private void Stop() => _stop.Cancel();

    private async Task RunAsync()
    {
        // The caller continues first.
        await Task.Yield();
        var delay = RedialMin;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await HandshakeAsync();
                await _observer.OnGreetedAsync(this, _stop.Token);
                IsAbandoned = false;
                delay = RedialMin;
                while (true)
                {
                    await WatchOrIdleAsync();
                }
            }
            catch (Exception) when (_stop.IsCancellationRequested)
            {
                break;
            }
            catch (DriverRefusedException e)
            {
                Become(DriverState.Refused, e.Message);
                delay = RedialMax;
            }
            catch (RpcException e)
            {
                IsAbandoned = IsRefused(e);
                Become(DriverState.Unreachable, IsAbandoned ? "no process listens on its socket" : e.Status.Detail);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or HttpRequestException)
            {
                Become(DriverState.Unreachable, e.Message);
            }
            await Task.Delay(delay * (1 + _random.NextDouble() / 4), _time, _stop.Token).Ended();
            delay = delay * 2 < RedialMax ? delay * 2 : RedialMax;
        }
    }

    private async Task HandshakeAsync()
    {
        var request = new HandshakeRequest
        {
            Cluster = _core.Cluster,
            Node = _core.Node,
            CoreEpoch = _core.CoreEpoch,
            CoreVersion = _core.CoreVersion,
            CoreSocket = _core.CoreSocket,
            ProtocolVersions = { ProtocolVersions },
        };
        HandshakeResponse response;
        try
        {
            response = await _ungated.HandshakeAsync(
                request, deadline: _time.DeadlineAfter(CallTimeout), cancellationToken: _stop.Token);
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.FailedPrecondition or StatusCode.InvalidArgument)
        {
            throw new DriverRefusedException(e.Status.Detail);
        }
        if (!ProtocolVersions.Contains(response.ProtocolVersion))
        {
            throw new DriverRefusedException(
                $"it chose protocol version {response.ProtocolVersion}; this core speaks "
                    + $"{string.Join(", ", ProtocolVersions)}");
        }

        if (response.Name != Name)
        {
            throw new DriverRefusedException($"it calls itself '{response.Name}' but its socket is in '{Name}'");
        }

        Handshake = response;
        LogGreeted(_logger, Name, response.Version, response.InstanceId, response.Pid);
    }

    /// <summary>Takes what the driver tells until the stream breaks, which throws, or has been silent, which does not
    /// when the driver answers: one that lacks processor time beats late.</summary>
    private async Task WatchAsync()
    {
        using var stream = _ungated.WatchState(
            new WatchStateRequest { BeatInterval = Google.Protobuf.WellKnownTypes.Duration.FromTimeSpan(BeatInterval) },
            cancellationToken: _stop.Token);
        var isFirst = true;
        while (true)
        {
            using var over = new CancellationTokenSource(SilenceMax, _time);
            using var silence = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token, over.Token);
            bool more;
            try
            {
                more = await stream.ResponseStream.MoveNext(silence.Token);
            }
            catch (Exception e) when (silence.IsCancellationRequested && !_stop.IsCancellationRequested
                && e is RpcException or OperationCanceledException)
            {
                await _ungated.GetHealthAsync(
                    new GetHealthRequest(), deadline: _time.DeadlineAfter(CallTimeout), cancellationToken: _stop.Token);
                return;
            }
            if (!more)
            {
                throw new IOException("it ended the stream of changes");
            }

            var message = stream.ResponseStream.Current;
            Known.Take(message, isFirst);
            isFirst = false;
            _observer.OnState(this, message);
        }
    }

    private static bool IsRefused(Exception? e)
    {
        for (; e is not null; e = e is RpcException rpc ? rpc.Status.DebugException : e.InnerException)
        {
            if (e is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
            {
                return true;
            }
        }

        return false;
    }

    private void Become(DriverState state, string reason, ulong? generation = null)
    {
        var before = _connectionState;
        var now = new DriverConnectionState(
            state, reason, state == before.State ? before.Since : _time.GetUtcNow(), generation ?? before.Generation,
            state == before.State ? before.Began : _time.GetTimestamp());
        if (now == before)
        {
            return;
        }

        _connectionState = now;
        if (state != before.State)
        {
            LogStateChanged(_logger, Name, SocketPath, state, reason);
        }

        _observer.OnChanged(this);
    }
}
