using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;
using Microkernel.Store;

namespace Microkernel.Kernel.HostHealth;

/// <summary>
/// On the leader, checks every core, including its own. Heartbeats show that a host is alive; they do not show that its
/// core runs actions and records their results.
/// </summary>
internal sealed class CoreHealthMonitor(
    IQuorum quorum, MemberDirectory members, INodeClients nodes, IKeyValueStore store, ClusterTracker tracker,
    NodeIdentity self, KernelContext context, TimeProvider time) : Controller, IReportSource
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>For the many nodes of a large cluster that do not vote, as long as all is well with them.</summary>
    private static readonly TimeSpan CalmInterval = TimeSpan.FromSeconds(5);

    /// <summary>A core that is replaced, or started again, is back in less: the status says nothing of it.</summary>
    private static readonly TimeSpan ReportedAfter = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan TimeoutMin = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Watched> _watched = [];
    private readonly PauseAwareStopwatch _stopwatch = new(time, Interval);
    private TimeSpan _awake;
    private Dictionary<string, FailingCore> _reported = [];

    public event Action? Changed;

    /// <summary>The online nodes whose cores do not work, as this node's own checks or the leader's have it.</summary>
    public IDictionary<string, FailingCore> Failing => quorum.IsLeader ? _reported
        : tracker.Current.Reports.GetValueOrDefault(quorum.Leader)?.FailingCores ?? [];

    public void AddTo(NodeReport report) => report.FailingCores.Add(_reported);

    /// <summary>What is known of the core that a node last reported; null before its first check has ended.</summary>
    public CoreCondition? Of(string node)
    {
        return _watched.GetValueOrDefault(node) is not { IsChecked: true } watched
            || watched.Incarnation != IncarnationOf(node) ? null
            : watched.Failing is { } failing ? new CoreCondition(failing.Reason, _awake - watched.FailingSince)
            : CoreCondition.Works;
    }

    public override void Watch(Triggers on) => on.Leadership();

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        _awake = _stopwatch.Read();
        var names = members.All.Select(member => member.Name)
            .Where(node => quorum.IsLeader && snapshot.Reports.GetValueOrDefault(node) is not { Left: true }).ToList();
        foreach (var (node, watched) in _watched)
        {
            if (!names.Contains(node) || watched.Incarnation != IncarnationOf(node))
            {
                _watched.Remove(node);
            }
        }

        foreach (var node in names)
        {
            _watched.TryAdd(node, new Watched(IncarnationOf(node)) { AskedAt = _awake });
            var watched = _watched[node];
            if (watched.Check.IsCompleted && !(ClusterSize.IsLarge(snapshot) && CanWait(node, watched)))
            {
                watched.AskedAt = _awake;
                watched.Check = CheckAsync(node, watched, ct);
                context.Spawn(watched.Check);
            }
        }

        Report();
        return Task.FromResult<TimeSpan?>(quorum.IsLeader ? Interval : null);
    }

    private string IncarnationOf(string node) => tracker.Current.Reports.GetValueOrDefault(node)?.Incarnation ?? "";

    /// <summary>One that was never asked waits too: a new leader has more urgent work than to connect to all.</summary>
    private bool CanWait(string node, Watched watched) =>
        watched.Failing is null && _awake - watched.AskedAt < CalmInterval && node != self.Node && !quorum.Votes(node)
        && tracker.Current.Members.GetValueOrDefault(node)?.State == MemberState.Online;

    private async Task CheckAsync(string node, Watched watched, CancellationToken ct)
    {
        var began = _awake;
        var since = time.GetUtcNow().ToTimestamp();
        // No upper bound: a slow answer is an answer, and slow hosts are what the timeout is raised for.
        var timeout = TimeSpan.FromTicks(Math.Max(tracker.Current.Cluster.CoreTimeout.Ticks / 3, TimeoutMin.Ticks));
        string? fault;
        try
        {
            using var limit = new CancellationTokenSource(timeout, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
            fault = node == self.Node ? await ReadAsync(either.Token) : await AskAsync(node, watched, either.Token);
        }
        catch (Exception e) when (e is RpcException or StoreException or OperationCanceledException
            or KeyNotFoundException or ObjectDisposedException)
        {
            fault = node == self.Node ? "cannot read the store" : "does not answer";
        }

        // The leader's calls and the node's own take different connections.
        if (fault is null && node != self.Node && quorum.SinceAnswer(node) > timeout)
        {
            fault = "does not answer the leader's entries";
        }

        if (watched.Failing is null)
        {
            watched.FailingSince = began;
        }

        watched.Failing = fault is null
            ? null
            : new FailingCore { Since = watched.Failing?.Since ?? since, Reason = fault };
        watched.IsChecked = true;
    }

    /// <summary>A linearizable read ends when this node has applied all that is committed.</summary>
    private async Task<string?> ReadAsync(CancellationToken ct)
    {
        await store.RangeAsync(
            new RangeRequest { Key = Tables.Leader.Begin, CountOnly = true }, ct);
        return null;
    }

    private async Task<string?> AskAsync(string node, Watched watched, CancellationToken ct)
    {
        var wanted = tracker.LastChange;
        var before = watched.Revision;
        var answer = await nodes.For(node).CheckAsync(new CheckRequest(), cancellationToken: ct);
        watched.Revision = answer.Revision;
        // One that lags and catches up is busy, not broken.
        return answer.Obstacle.Length > 0 ? answer.Obstacle
            : answer.Revision < wanted && answer.Revision <= before ? "does not apply changes"
            : null;
    }

    private void Report()
    {
        var online = tracker.Current.Members;
        var failing = _watched
            .Where(pair => pair.Value.Failing is not null && _awake - pair.Value.FailingSince >= ReportedAfter &&
                online.GetValueOrDefault(pair.Key)?.State == MemberState.Online)
            .ToDictionary(pair => pair.Key, pair => pair.Value.Failing!);

        if (failing.Count == _reported.Count
            && failing.All(pair => pair.Value.Equals(_reported.GetValueOrDefault(pair.Key))))
        {
            return;
        }

        _reported = failing;
        Changed?.Invoke();
    }

    private sealed class Watched(string incarnation)
    {
        public string Incarnation => incarnation;

        public Task Check { get; set; } = Task.CompletedTask;

        public TimeSpan AskedAt { get; set; }

        public bool IsChecked { get; set; }

        public long Revision { get; set; }

        public FailingCore? Failing { get; set; }

        public TimeSpan FailingSince { get; set; }
    }
}
