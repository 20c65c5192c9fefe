using System.Collections.Concurrent;
using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.Security;

/// <summary>
/// Keeps the tokens of people who have signed in. They are in the store like all tokens. Without a quorum this node
/// holds those that it opens in memory, shares them with the nodes that it reaches, and stores them when the quorum is
/// back. It treats the end of a session likewise.
/// </summary>
internal sealed class Sessions(
    ClusterTracker tracker, StateWriter writer, IQuorum quorum, MemberDirectory members, INodeClients nodes,
    NodeIdentity self, TimeProvider time) : Controller(Interval)
{
    /// <summary>Beyond these, a sign-in ends the oldest session of its name and role.</summary>
    // Limit: Sessions of one name and role. A further sign-in ends the oldest.
    public const int PerNameMax = 20;

    // Limit: Sessions of the console.
    private const int SessionsMax = 1000;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1), CallTimeout = TimeSpan.FromSeconds(2);

    /// <summary>How long another node has to store its sessions once the quorum is back.</summary>
    private static readonly TimeSpan StoreGrace = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<string, TokenRecord> _unstored = new();
    private readonly ConcurrentDictionary<string, (IDictionary<string, TokenRecord> Sessions, long Received)> _copies =
        new();

    public EndedSessions Ended { get; } = new();

    public override void Watch(Triggers on)
    {
        on.Change(now => now.Tokens);
        Ended.Added += Wake;
    }

    /// <summary>Finds a token of any kind by its number; null when there is none.</summary>
    public TokenRecord? FindToken(string id) => Ended.Contains(id) ? null : FindRecord(id);

    /// <summary>Makes a session good on every node that this one reaches.</summary>
    /// <exception cref="RpcException">There are too many.</exception>
    public async Task OpenAsync(string id, TokenRecord session, CancellationToken ct)
    {
        if (_unstored.Count + tracker.Current.Tokens.Values.Count(token => token.IsSession) >= SessionsMax)
        {
            throw new RpcException(new Status(
                StatusCode.ResourceExhausted, $"{SessionsMax} sessions are open: end some with 'mkctl token delete'"));
        }

        if (quorum.HasQuorum && await TryStoreAsync(id, session, ct))
        {
            return;
        }

        foreach (var oldest in Surplus(_unstored, session))
        {
            _unstored.TryRemove(oldest, out _);
        }

        _unstored[id] = session;
        Wake();
        await ShareAsync(ct);
    }

    /// <summary>Ends a session; other tokens stay.</summary>
    /// <exception cref="RpcException">UNAVAILABLE: nodes that are out of reach accept it a while longer.</exception>
    public async Task EndAsync(string id, CancellationToken ct)
    {
        if (FindToken(id) is not { IsSession: true } session)
        {
            return;
        }

        Ended.Add([new(id, session.NotAfter)]);
        var wasOwn = _unstored.TryRemove(id, out _);
        var isStored = tracker.Current.Tokens.ContainsKey(id);
        if (isStored && quorum.HasQuorum && await TryCommitAsync([ApiTables.Tokens.Delete(id)], ct))
        {
            return;
        }

        await ShareAsync(ct);
        if (isStored || !(wasOwn || quorum.HasQuorum))
        {
            throw CallErrors.Unavailable(
                $"the session has ended on the nodes that {self.Node} reaches, and ends on all when there is a quorum");
        }
    }

    /// <summary>Accepts another node's unstored sessions. With a quorum only the store says who may call.</summary>
    public void TakeCopies(string node, IDictionary<string, TokenRecord> sessions)
    {
        if (!quorum.HasQuorum && sessions.Values.All(session => session is { IsSession: true, NotAfter: not null }))
        {
            _copies[node] = (sessions, time.GetTimestamp());
            Wake();
        }
    }

    /// <summary>Drops what is over, and stores or shares what is not in the store.</summary>
    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        Ended.ForgetExpired(time.GetUtcNow());
        var deletions = EndedButRecorded().Keys.Where(tracker.Current.Tokens.ContainsKey)
            .Select(ApiTables.Tokens.Delete).Take(Transaction.BatchMax).ToList();
        if (deletions.Count > 0 && quorum.HasQuorum)
        {
            await TryCommitAsync(deletions, ct);
        }

        foreach (var (node, copies) in _copies)
        {
            if (copies.Sessions.Keys.All(tracker.Current.Tokens.ContainsKey) ||
                quorum.HasQuorum && time.GetElapsedTime(copies.Received) > StoreGrace)
            {
                _copies.TryRemove(node, out _);
            }
        }

        foreach (var (id, session) in _unstored)
        {
            if (session.NotAfter.ToDateTimeOffset() <= time.GetUtcNow() || tracker.Current.Tokens.ContainsKey(id) ||
                Ended.Contains(id) || quorum.HasQuorum && await TryStoreAsync(id, session, ct))
            {
                _unstored.TryRemove(id, out _);
            }
        }

        var hasNews = !_unstored.IsEmpty || EndedButRecorded().Count > 0;
        if (hasNews)
        {
            await ShareAsync(ct);
        }
        return hasNews || !_copies.IsEmpty ? Interval : null;
    }

    private TokenRecord? FindRecord(string id)
    {
        // Memory first: a session leaves it only after the snapshot has it.
        if (_unstored.TryGetValue(id, out var record))
        {
            return record;
        }

        foreach (var (_, copies) in _copies)
        {
            if (copies.Sessions.TryGetValue(id, out record))
            {
                return record;
            }
        }

        return tracker.Current.Tokens.GetValueOrDefault(id);
    }

    private Dictionary<string, Timestamp> EndedButRecorded() =>
        Ended.All.Where(ended => FindRecord(ended.Key) is { IsSession: true }).ToDictionary();

    /// <summary>The oldest sessions of the same person, which make room for one more.</summary>
    private static List<string> Surplus(IEnumerable<KeyValuePair<string, TokenRecord>> tokens, TokenRecord session) =>
    [
        .. tokens.Where(other => other.Value.IsSession && other.Value.Name == session.Name
            && other.Value.Role == session.Role)
            .OrderByDescending(other => other.Value.NotAfter).Skip(PerNameMax - 1).Select(other => other.Key),
    ];

    private Task<bool> TryStoreAsync(string id, TokenRecord session, CancellationToken ct)
    {
        RequestOp[] changes =
        [
            ApiTables.Tokens.Put(id, session),
            .. Surplus(tracker.Current.Tokens.Remove(id), session)
                .Select(oldest => ApiTables.Tokens.Delete(oldest)),
        ];
        return TryCommitAsync(changes, ct);
    }

    private async Task<bool> TryCommitAsync(IReadOnlyList<RequestOp> changes, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(CallTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            return await writer.CommitAndWaitAsync(new Transaction(changes), limit.Token) is not null;
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException or Store.StoreException)
        {
            return false;
        }
    }

    private Task ShareAsync(CancellationToken ct)
    {
        var request = new PutSessionsRequest { Sessions = { _unstored }, Ended = { EndedButRecorded() } };
        return Task.WhenAll(members.All.Where(member => member.Name != self.Node).Select(async member =>
        {
            try
            {
                await new TrustService.TrustServiceClient(nodes.To(member.Name)).PutSessionsAsync(
                    request, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            }
            catch (RpcException)
            {
                // Without a quorum most nodes are out of reach. The next turn tries again.
            }
        }));
    }
}
