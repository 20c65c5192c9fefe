using System.Threading.Channels;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Api.Problems;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Notify.V1;
using Microkernel.Store;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Alerts;

/// <summary>
/// Sends the cluster's status to this node's notify driver, and stores the driver's answer. Without an Alert only the
/// node that would send does so, for the record of incidents.
/// </summary>
internal sealed class AlertFeeder(
    ClusterTracker tracker, IQuorum quorum, PeerTable peers, StatusFeed feed, AlertReceivers receivers,
    DriverRegistry drivers, PeerInquiry inquiry,
    EventRecorder events, IKeyValueStore store, StateWriter writer, NodeIdentity self, TimeProvider time,
    KernelContext kernel) : Controller(Interval)
{
    private const int OwnEventsMax = 2000;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IntervalWithoutAlerts = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    private readonly Channel<Event> _own =
        Channel.CreateBounded<Event>(
            new BoundedChannelOptions(OwnEventsMax) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>Whether the driver may have an incident from a time without quorum that the store lacks.</summary>
    private bool _mayHandOver = true;

    public override TimeSpan RetryInterval => Interval;

    public override void Watch(Triggers on)
    {
        events.Recorded += happened =>
        {
            if (HasAlerts(tracker.Current))
            {
                _own.Writer.TryWrite(happened);
            }
        };
        on.Change(now => HasAlerts(now));
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (drivers.Active(Capability.Notify) is { } driver && (HasAlerts(snapshot) || !quorum.HasQuorum
            || _mayHandOver || NotifierElection.WithQuorum(snapshot, quorum.Leader) == self.Node))
        {
            _mayHandOver = await kernel.OffloadAsync(() => FeedAsync(snapshot, driver, ct));
        }

        return HasAlerts(snapshot) ? Interval : IntervalWithoutAlerts;
    }

    /// <summary>Returns false if the driver was shown the stored state, and had nothing to add.</summary>
    private async Task<bool> FeedAsync(ClusterSnapshot snapshot, DriverConnection driver, CancellationToken ct)
    {
        var request = await RequestAsync(snapshot, ct);
        using var timeout = new CancellationTokenSource(CallTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        request.DriverGeneration = driver.Generation;
        var answer = await driver.Notify.ObserveAsync(request, cancellationToken: limit.Token);
        if (answer.State is null || request.State is null)
        {
            return request.State is null;
        }

        var reports = answer.Reports.Reverse().DistinctBy(report => report.Incident).Take(Transaction.BatchMax);
        var write = new Transaction().IfUnchanged(ApiTables.Notify, snapshot).Put(ApiTables.Notify, answer.State)
            .Add(reports.Select(report => ApiTables.Incidents.Put(report.Incident, report)));
        if (answer is { Downtimes: { } page, State.Ledger: { } ledger })
        {
            write.Put(ApiTables.Downtimes, $"{ledger.Pages:D12}", page);
        }

        await writer.CommitAsync(write, limit.Token);
        return true;
    }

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
        if (sends && await feed.NextAsync(ct) is { } now && now.Quorate == hasQuorum)
        {
            request.Status = ProblemKind.OnlyKnown(now);
        }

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
            Key = Tables.Events.Begin,
            RangeEnd = Tables.Events.End,
            MinModRevision = after + 1,
            MaxModRevision = until,
            Serializable = true,
        };
        return (await store.RangeAsync(range, ct)).Kvs.Select(pair => Event.Parser.ParseFrom(pair.Value));
    }
}
