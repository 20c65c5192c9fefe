using System.Threading.Channels;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Notify.V1;
using Microkernel.Store;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Alerts;

/// <summary>
/// Sends the cluster's status to this node's notify driver every second while an Alert is declared, and stores the
/// driver's answer.
/// </summary>
internal sealed partial class AlertFeeder(
    ClusterTracker tracker, IQuorum quorum, PeerTable peers, StatusBuilder status, AlertReceivers receivers,
    DriverRegistry drivers, PeerInquiry inquiry,
    EventRecorder events, IKeyValueStore store, StateWriter writer, NodeIdentity self, TimeProvider time,
    ILogger<AlertFeeder> logger)
    : RetryingService(time, Interval)
{
    private const int OwnEventsMax = 2000;

    /// <summary>The status of a large cluster takes its time: it may cost a twentieth of a processor.</summary>
    private const int RestShare = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);
    private static readonly ByteString Events = ByteString.CopyFromUtf8(StateKeys.Events);

    private readonly Channel<Event> _own =
        Channel.CreateBounded<Event>(
            new BoundedChannelOptions(OwnEventsMax) { FullMode = BoundedChannelFullMode.DropOldest });

    private readonly Signal _changed = new();
    private TimeSpan _rest = Interval;

    private bool IsIdle => tracker.Current is { Notifications: null } snapshot && !HasAlerts(snapshot);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        events.Recorded += happened =>
        {
            if (HasAlerts(tracker.Current))
            {
                _own.Writer.TryWrite(happened);
            }
        };
        tracker.FollowWhile(_ => !IsIdle, _changed.Set);
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        if (IsIdle)
        {
            await _changed.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
        }

        await Task.Delay(_rest, Time, ct);
        using var timeout = new CancellationTokenSource(CallTimeout, Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        var snapshot = tracker.Current;
        if (!HasAlerts(snapshot))
        {
            // The next Alert is not to hear of what happened while there was none.
            if (snapshot.Notifications is not null && quorum.IsLeader)
            {
                await writer.TryAsync([], [StateWriter.Delete(StateKeys.Notify)], limit.Token);
            }

            return;
        }
        if (drivers.Active(Capability.Notify) is not { } driver)
        {
            return;
        }

        var request = await RequestAsync(snapshot, limit.Token);
        request.DriverGeneration = driver.Generation;
        if (await driver.Notify.ObserveAsync(request, cancellationToken: limit.Token) is { State: { } next }
            && request.State is not null)
        {
            await writer.TryAsync(
                [StateWriter.AtRevision(StateKeys.Notify, snapshot.NotificationsRevision)],
                [StateWriter.Put(StateKeys.Notify, next)], limit.Token);
        }
    }

    protected override void Report(Exception failure) => LogNotFed(logger, failure.Message);

    private static bool HasAlerts(ClusterSnapshot snapshot) => snapshot.OfKind(Object.SpecOneofCase.Alert).Any();

    private async Task<ObserveRequest> RequestAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var request = new ObserveRequest { Receivers = { receivers.All(snapshot) } };
        foreach (var node in snapshot.OfKind(Object.SpecOneofCase.Node))
        {
            request.NodeIds[node.Name()] = node.Node.Id;
        }

        var hasQuorum = quorum.HasQuorum;
        if (hasQuorum)
        {
            request.State = snapshot.Notifications ?? new NotifyState();
        }

        var sends = hasQuorum
            ? NotifierElection.WithQuorum(snapshot, quorum.Leader) == self.Node
            : NotifierElection.IsFirstWithoutQuorum(snapshot, self.Node, node =>
                peers.Find(node)?.Change is { State: PeerState.Heard, CoreAttached: true })
                && !(ClusterSize.HasPartialMesh(snapshot)
                    && await inquiry.DoesAnyAnswerAsync(NotifierElection.Before(snapshot, self.Node), ct));
        var began = Time.GetTimestamp();
        if (sends && status.Build() is var now && now.Quorate == hasQuorum)
        {
            request.Status = ProblemKind.OnlyKnown(now);
        }

        _rest = TimeSpan.FromTicks(Math.Max(Interval.Ticks, Time.GetElapsedTime(began).Ticks * RestShare));
        if (request is { Status: { } shown, State: { } state })
        {
            foreach (var (node, report) in tracker.Current.Reports)
            {
                request.Boots[node] = report.BootId;
            }

            if (state.Revision > 0)
            {
                request.Events.Add(await EventsAsync(state.Revision, shown.Revision, ct));
            }
        }
        while (_own.Reader.TryRead(out var happened))
        {
            request.OwnEvents.Add(happened);
        }

        return request;
    }

    private async Task<IEnumerable<Event>> EventsAsync(long after, long until, CancellationToken ct)
    {
        if (until <= after)
        {
            return [];
        }

        var range = new RangeRequest
        {
            Key = Events,
            RangeEnd = KeyPrefix.EndOf(Events),
            MinModRevision = after + 1,
            MaxModRevision = until,
            Serializable = true,
        };
        return (await store.RangeAsync(range, ct)).Kvs.Select(pair => Event.Parser.ParseFrom(pair.Value));
    }

    [LoggerMessage(2200, LogLevel.Warning, "Notifications wait: {Reason}", EventName = "NotificationsWait")]
    private static partial void LogNotFed(ILogger logger, string reason);
}
