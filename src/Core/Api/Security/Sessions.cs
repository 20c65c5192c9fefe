using System.Collections.Concurrent;
using Etcdserverpb;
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
/// back.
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

    /// <summary>Finds a token of any kind by its number; null when there is none.</summary>
    public TokenRecord? FindToken(string id)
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
    /// <exception cref="RpcException">It takes a quorum, and there is none.</exception>
    public async Task EndAsync(string id, CancellationToken ct)
    {
        if (_unstored.TryRemove(id, out _))
        {
            await ShareAsync(ct);
        }

        if (FindToken(id) is not { IsSession: true })
        {
            return;
        }

        if (!quorum.HasQuorum)
        {
            throw CallErrors.Unavailable("the session stays good");
        }

        await writer.CommitAndWaitAsync(new Transaction().Delete(ApiTables.Tokens, id), ct);

        foreach (var (node, copies) in _copies)
        {
            if (copies.Sessions.ContainsKey(id))
            {
                _copies.TryRemove(node, out _);
            }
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
                quorum.HasQuorum && await TryStoreAsync(id, session, ct))
            {
                _unstored.TryRemove(id, out _);
            }
        }

        if (!_unstored.IsEmpty)
        {
            await ShareAsync(ct);
        }
        return _unstored.IsEmpty && _copies.IsEmpty ? null : Interval;
    }

    /// <summary>The oldest sessions of the same person, which make room for one more.</summary>
    private static List<string> Surplus(IEnumerable<KeyValuePair<string, TokenRecord>> tokens, TokenRecord session) =>
    [
        .. tokens.Where(other => other.Value.IsSession && other.Value.Name == session.Name
            && other.Value.Role == session.Role)
            .OrderByDescending(other => other.Value.NotAfter).Skip(PerNameMax - 1).Select(other => other.Key),
    ];

    private async Task<bool> TryStoreAsync(string id, TokenRecord session, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(CallTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        RequestOp[] changes =
        [
            ApiTables.Tokens.Put(id, session),
            .. Surplus(tracker.Current.Tokens.Remove(id), session)
                .Select(oldest => ApiTables.Tokens.Delete(oldest)),
        ];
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
        var request = new PutSessionsRequest { Sessions = { _unstored } };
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
