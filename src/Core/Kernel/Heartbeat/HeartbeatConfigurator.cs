using System.Security.Cryptography;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Heartbeat;

/// <summary>
/// Keeps the active heartbeat driver configured as the Ring objects say, and feeds what it hears into the
/// <see cref="PeerTable"/>.
/// </summary>
internal sealed partial class HeartbeatConfigurator(
    DriverRegistry drivers, ClusterTracker tracker, SecretVault vault, PeerTable peers, CoreHandshake core,
    IQuorum quorum, TimeProvider time, ILogger<HeartbeatConfigurator> logger)
    : Controller(minInterval: TimeSpan.FromMilliseconds(50)), IReportSource, IHeartbeatHandover
{
    /// <summary>
    /// Longest that a new instance may take to hear the peers. The old one is deaf meanwhile, as the kernel gives
    /// datagrams to the socket that was bound last: a peer that dies just then is noticed that much later.
    /// </summary>
    private static readonly TimeSpan HandoverMin = TimeSpan.FromSeconds(2);

    private readonly FifoLock _configuring = new();
    private DriverConnection? _listeningTo;
    private (string Instance, ulong Generation, ConfigureRequest Request)? _configured;

    /// <summary>The driver may outlive this core and refuses lower versions, so it starts above earlier ones.</summary>
    private ulong _version = core.CoreEpoch << 32;

    /// <summary>What this node tells of its heartbeats changed.</summary>
    public event Action? Changed;

    /// <summary>What is wrong now, each a sentence, as the driver says.</summary>
    private IReadOnlyList<string> DriverProblems { get; set; } = [];

    /// <summary>Ids of the keys that the driver has, the first seals; without a driver, that it would get.</summary>
    private IReadOnlyList<uint> KeyIds => _configured is { } done
        ? [.. done.Request.Keys.Select(key => key.Id)]
        : tracker.Current.HeartbeatKey is { } keys ? [.. HeartbeatKeyRotation.InOrder(keys).Select(key => key.Id)]
        : [];

    public void AddTo(NodeReport report)
    {
        report.HeartbeatKeys.Add(KeyIds);
        report.HeartbeatProblems.Add(DriverProblems);
        if (tracker.Current.Leader?.Node == core.Node && ClusterSize.HasPartialMesh(tracker.Current))
        {
            report.RingFaults.Add(
                from peer in peers.All
                where peer.Change.State == PeerState.Heard
                from ring in peer.Change.Rings
                where !ring.Heard
                orderby ring.Ring, peer.Change.Node
                select new RingFault { Ring = ring.Ring, Node = peer.Change.Node });
        }
    }

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(1);

    public override void Watch(Triggers on)
    {
        on.Quorum().Change(now => (now.Objects, now.Members, now.Reports, now.Leader, now.HeartbeatKey));
        drivers.Changed += Wake;
        drivers.StateReceived += OnState;
        // Without a heartbeat driver, the keys that the node would use are those of the store.
        tracker.Follow(now => (now.Objects, now.Reports, now.Leader, now.HeartbeatKey), () => Changed?.Invoke());
        peers.Changed += () => Changed?.Invoke();
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // A swap may hold the turn for seconds, so the snapshot is read after it.
        using var turn = await _configuring.EnterAsync(ct);
        try
        {
            await UpdateDriverAsync(tracker.Current, ct);
            return null;
        }
        catch (Exception e) when (e is CryptographicException or RpcException && !ct.IsCancellationRequested)
        {
            // The data key may still be on its way from another node.
            var status = (e as RpcException)?.Status ?? new Status(StatusCode.FailedPrecondition, e.Message);
            LogFailed(logger, status.StatusCode, status.Detail);
            return RetryInterval;
        }
    }

    private async Task UpdateDriverAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var driver = drivers.Active(Capability.Heartbeat);
        if (driver is null)
        {
            _configured = null;
            _listeningTo = null;
            peers.StopListening();
            ReportHealth(new Health());
            return;
        }
        // A swap hands the rings over in its own way, in which what is known of the peers stays.
        if (_listeningTo is not null && _listeningTo != driver && drivers.IsSwapping(driver.Name))
        {
            return;
        }

        var request = Build(snapshot);
        if (request is null)
        {
            return;
        }

        // The peers are informed before the rings are taken away.
        if (_configured is { Request.Rings.Count: > 0 } && HeartbeatConfigurationBuilder.HasLeft(snapshot, core))
        {
            await driver.Heartbeat.LeaveAsync(
                new LeaveRequest(), deadline: time.DeadlineAfter(TimeSpan.FromSeconds(5)), cancellationToken: ct);
            LogGoodbye(logger);
            // The driver is silent from now on, even if the next call fails and the node then stays after all.
            _configured = null;
        }

        var instance = driver.Handshake!.InstanceId;
        if (_configured is { } done && done.Instance == instance && done.Generation == driver.Generation &&
            done.Request.Equals(request))
        {
            return;
        }

        var sameDriver = _configured is { } before && before.Instance == instance;
        _listeningTo = driver;
        await ConfigureAsync(driver, request, ct);
        ListenTo(driver, request, reset: !sameDriver);
    }

    /// <summary>
    /// Believes a driver that has been configured; what is known of the peers stays unless all begins again.
    /// </summary>
    private void ListenTo(DriverConnection driver, ConfigureRequest request, bool reset)
    {
        if (request.Rings.Count == 0)
        {
            peers.StopListening();
            return;
        }
        if (reset || peers.ListeningSince is null)
        {
            peers.StartListening();
        }

        // A driver that outlived a core tells only what changes from now on.
        peers.Update(driver.Known.Peers);
    }

    private ConfigureRequest? Build(ClusterSnapshot snapshot) => HeartbeatConfigurationBuilder.Build(
        snapshot, core, vault.OpenHeartbeatKey, HeartbeatTopology.PeersOf(snapshot, core.Node, quorum.Votes));

    /// <summary>The nodes that a configuration beats with.</summary>
    private static HashSet<string> PeersOf(ConfigureRequest request) =>
        [.. request.Rings.SelectMany(ring => ring.Members).Select(member => member.Node)];

    private async Task ConfigureAsync(DriverConnection driver, ConfigureRequest request, CancellationToken ct)
    {
        peers.Expect(PeersOf(request));
        var sent = request.Clone();
        sent.Version = ++_version;
        sent.DriverGeneration = driver.Generation;
        var response = await driver.Heartbeat.ConfigureAsync(
            sent, deadline: time.DeadlineAfter(TimeSpan.FromSeconds(5)), cancellationToken: ct);
        foreach (var problem in response.Problems)
        {
            LogRingProblem(logger, problem.Ring, problem.Message);
        }

        var instance = driver.Handshake!.InstanceId;
        _configured = (instance, driver.Generation, request);
        LogConfigured(logger, request.Rings.Count, instance);
        Changed?.Invoke();
    }

    private void ReportHealth(Health health)
    {
        DriverProblems = [.. health.Problems];
        Changed?.Invoke();
    }

    private void OnState(DriverConnection driver, WatchStateResponse message)
    {
        // During a handover nobody is listened to: what the old instance does not hear any more, the new one may.
        if (driver != _listeningTo)
        {
            return;
        }

        switch (message.EventCase)
        {
            case WatchStateResponse.EventOneofCase.Snapshot:
                peers.Update(message.Snapshot.Peers);
                ReportHealth(message.Snapshot.Health ?? new Health());
                break;
            case WatchStateResponse.EventOneofCase.Peer:
                peers.Update([message.Peer]);
                break;
            case WatchStateResponse.EventOneofCase.Health:
                ReportHealth(message.Health);
                break;
        }
    }

    [LoggerMessage(1100, LogLevel.Information, "Heartbeat driver {Instance} sends on {Rings} rings",
        EventName = "HeartbeatConfigured")]
    private static partial void LogConfigured(ILogger logger, int rings, string instance);

    [LoggerMessage(1101, LogLevel.Warning, "Heartbeat driver could not be configured: {Status}: {Reason}",
        EventName = "HeartbeatConfigureFailed")]
    private static partial void LogFailed(ILogger logger, StatusCode status, string reason);

    [LoggerMessage(
        1103, LogLevel.Information, "The peers were informed that this node leaves", EventName = "GoodbyeSaid")]
    private static partial void LogGoodbye(ILogger logger);

    [LoggerMessage(1102, LogLevel.Warning, "Ring {Ring}: {Problem}", EventName = "RingProblem")]
    private static partial void LogRingProblem(ILogger logger, string ring, string problem);
}
