using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>The connection to one driver instance: connect, handshake, activate, watch, and reconnect.</summary>
/// <remarks>It changes only on the kernel's context. Any thread may read it and call the driver.</remarks>
internal sealed partial class DriverConnection(
    string socketPath, IDriverSockets sockets, CoreHandshake core, DriverRegistry registry, KernelContext context,
    Random random, TimeProvider time, ILogger logger)
{
    private const string NotGreeted = "not greeted yet";

    /// <summary>Versions of the protocol that this core speaks, the preferred first.</summary>
    private static readonly uint[] ProtocolVersions = [1];

    private static readonly TimeSpan RedialMin = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RedialMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan BeatInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    private CallInvoker _channel = null!;

    public string SocketPath => socketPath;

    /// <summary>Name that the socket's directory gives it; the handshake must say the same.</summary>
    public string Name { get; } = Path.GetFileName(Path.GetDirectoryName(socketPath)) ?? "";

    /// <summary>Name of the instance: its socket's without ".sock".</summary>
    public string InstanceName => Path.GetFileNameWithoutExtension(SocketPath);

    /// <summary>The process that made the socket, as the kernel says; null before the first connection.</summary>
    public int? ServedBy { get; private set; }

    /// <summary>What the driver said of itself; null until the first handshake.</summary>
    public HandshakeResponse? Handshake { get; private set; }

    /// <summary>Its state at one moment; the properties below are its parts.</summary>
    public DriverConnectionState Current { get; private set; } =
        new(DriverState.Unreachable, NotGreeted, time.GetUtcNow(), 0, time.GetTimestamp());

    public DriverState State => Current.State;

    public bool IsAttached => State is DriverState.Active or DriverState.Observer;

    public string Reason => Current.Reason;

    public DateTimeOffset Since => Current.Since;

    public ulong Generation => Current.Generation;

    /// <summary>What the driver reported on its stream; it stays, with its age, when the stream breaks.</summary>
    public DriverStateCache Known { get; } = new(time);

    /// <summary>Calls any service of the driver, and wakes the driver for that if it is idle.</summary>
    public CallInvoker Invoker => field ??= new DriverCallInvoker(_channel, WakeAsync);

    public DriverService.DriverServiceClient Control => field ??= new(Invoker);

    public ResourceService.ResourceServiceClient Resources => field ??= new(Invoker);

    public FencingService.FencingServiceClient Fencing => field ??= new(Invoker);

    public HeartbeatService.HeartbeatServiceClient Heartbeat => field ??= new(Invoker);

    public ArbiterService.ArbiterServiceClient Arbiter => field ??= new(Invoker);

    public FileService.FileServiceClient Files => field ??= new(Invoker);

    /// <summary>Whether the first attempt to greet it has ended, in whichever way.</summary>
    public bool WasDialled => Handshake is not null || Reason != NotGreeted;

    /// <summary>Nobody listens on the socket: the process that made it is gone.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>For the calls that keep up the connection: they neither wake the driver nor count as use.</summary>
    private DriverService.DriverServiceClient Ungated => field ??= new(new DriverCallInvoker(_channel));

    public bool Has(Capability capability) => Handshake?.Capabilities.Contains(capability) == true;

    /// <summary>Activates the instance, or makes it an observer.</summary>
    public async Task ActivateAsync(ulong generation, Activation activation, CancellationToken ct)
    {
        await Control.ActivateAsync(
            new ActivateRequest { Generation = generation, Activation = activation },
            deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        Become(activation == Activation.Active ? DriverState.Active : DriverState.Observer, "", generation);
    }

    /// <summary>Keeps the connection up until it is cancelled.</summary>
    public async Task RunAsync(InternalErrors errors, CancellationToken ct)
    {
        var opened = sockets.Open(SocketPath, process => ServedBy = process);
        using var closing = opened.Channel;
        _channel = opened.Invoker;

        // The registry lists all new instances before any of them is greeted.
        await Task.Yield();
        for (var failures = 1; !ct.IsCancellationRequested; failures++)
        {
            try
            {
                await HandshakeAsync(ct);
                await registry.OnGreetedAsync(this, ct);
                IsAbandoned = false;
                failures = 1;
                while (!ct.IsCancellationRequested)
                {
                    await WatchOrIdleAsync(ct);
                }
            }
            catch (Exception) when (ct.IsCancellationRequested)
            {
                break;
            }
            catch (DriverRefusedException e)
            {
                Become(DriverState.Refused, e.Message);
            }
            catch (RpcException e)
            {
                var error = SocketErrorOf(e);
                IsAbandoned = error == SocketError.ConnectionRefused;
                var isGone = IsAbandoned || error == SocketError.AddressNotAvailable;
                Become(DriverState.Unreachable, isGone ? "no process listens on its socket" : e.Reason());
            }
            catch (Exception e)
            {
                if (e is not (IOException or UnauthorizedAccessException or HttpRequestException))
                {
                    errors.Report(nameof(DriverConnection), e);
                }

                Become(DriverState.Unreachable, e.Message);
            }

            var delay = State == DriverState.Refused ? RedialMax : Waits.BackOff(RedialMin, failures, RedialMax);
            await Task.Delay(delay * (1 + random.NextDouble() / 4), time, ct).Ended();
        }
    }

    private async Task HandshakeAsync(CancellationToken ct)
    {
        var request = new HandshakeRequest
        {
            Cluster = core.Cluster,
            Node = core.Node,
            CoreEpoch = core.CoreEpoch,
            CoreVersion = core.CoreVersion,
            CoreSocket = core.CoreSocket,
            ProtocolVersions = { ProtocolVersions },
        };
        HandshakeResponse response;
        try
        {
            response = await Ungated.HandshakeAsync(
                request, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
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
        LogGreeted(logger, Name, response.Version, response.InstanceId, response.Pid);
    }

    /// <summary>
    /// Reads the state stream, and throws when it breaks. Returns if the stream is silent although the driver answers:
    /// one that lacks processor time beats late.
    /// </summary>
    private async Task WatchAsync(CancellationToken ct)
    {
        using var stream = Ungated.WatchState(
            new WatchStateRequest { BeatInterval = Google.Protobuf.WellKnownTypes.Duration.FromTimeSpan(BeatInterval) },
            cancellationToken: ct);
        for (var isFirst = true; ; isFirst = false)
        {
            using var over = new CancellationTokenSource(SilenceMax, time);
            using var silence = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
            bool more;
            try
            {
                more = await stream.ResponseStream.MoveNext(silence.Token);
            }
            catch (Exception e) when (silence.IsCancellationRequested && !ct.IsCancellationRequested
                && e is RpcException or OperationCanceledException)
            {
                await Ungated.GetHealthAsync(
                    new GetHealthRequest(), deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
                return;
            }
            if (!more)
            {
                throw new IOException("it ended the stream of changes");
            }

            var message = stream.ResponseStream.Current;
            Known.Apply(message, isFirst);
            registry.OnState(this, message);
        }
    }

    private static SocketError? SocketErrorOf(Exception? e)
    {
        for (; e is not null; e = e is RpcException rpc ? rpc.Status.DebugException : e.InnerException)
        {
            if (e is SocketException socket)
            {
                return socket.SocketErrorCode;
            }
        }

        return null;
    }

    private void Become(DriverState state, string reason, ulong? generation = null)
    {
        var before = Current;
        var now = before with { Reason = reason, Generation = generation ?? before.Generation };
        if (state != before.State)
        {
            now = now with { State = state, Since = time.GetUtcNow(), Began = time.GetTimestamp() };
            LogStateChanged(logger, Name, SocketPath, state, reason);
        }

        if (now != before)
        {
            Current = now;
            registry.OnChanged(this);
        }
    }

    [LoggerMessage(1000, LogLevel.Information, "Driver {Name} {Version} (instance {Instance}, pid {Pid}) greeted",
        EventName = "DriverGreeted")]
    private static partial void LogGreeted(ILogger logger, string name, string version, string instance, long pid);

    [LoggerMessage(1001, LogLevel.Information, "Driver {Name} at {SocketPath} is {State}: {Reason}",
        EventName = "DriverStateChanged")]
    private static partial void LogStateChanged(
        ILogger logger, string name, string socketPath, DriverState state, string reason);
}
