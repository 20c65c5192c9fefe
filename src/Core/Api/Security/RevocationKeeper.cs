using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Certificates;

namespace Microkernel.Api.Security;

/// <summary>
/// Remembers revoked certificates and deleted tokens outside of the log, and revokes them again in a restored store.
/// A session that has ended without a quorum outlasts a restart of the core in the same way.
/// </summary>
internal sealed class RevocationKeeper(
    CoreOptions options, IQuorum quorum, StateWriter writer, Sessions sessions, KernelContext kernel, TimeProvider time)
    : Controller
{
    private readonly string _file = Path.Combine(options.DataDirectory, DataNames.Revocations);
    private Rows<string, TokenRecord> _tokens = Rows<string, TokenRecord>.Empty;
    private KeptRevocations? _kept;

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(2);

    public override void Watch(Triggers on)
    {
        on.Quorum().Change(now => (now.Revoked, now.Tokens, now.History));
        sessions.Ended.Added += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_kept is null)
        {
            _kept = await kernel.OffloadAsync(Read);
            sessions.Ended.Add(_kept.Tokens);
        }

        var next = With(_kept, snapshot);
        if (!next.Equals(_kept) && options.DataDirectory.Length > 0)
        {
            await kernel.OffloadAsync(() => PemFiles.WritePrivate(_file, next.ToByteString().ToBase64()));
        }

        _kept = next;
        _tokens = snapshot.Tokens;
        var writes = next.Certificates.Where(pair => !snapshot.Revoked.ContainsKey(pair.Key))
            .Select(pair => ApiTables.Revoked.Put(pair.Key, pair.Value))
            .Concat(next.Tokens.Keys.Where(snapshot.Tokens.ContainsKey).Select(ApiTables.Tokens.Delete))
            .Take(Transaction.BatchMax).ToList();
        if (writes.Count > 0 && quorum.HasQuorum && snapshot.History.Id.Length > 0)
        {
            await writer.CommitAndWaitAsync(new Transaction(writes), ct);
        }

        return null;
    }

    private KeptRevocations With(KeptRevocations kept, ClusterSnapshot snapshot)
    {
        var now = time.GetUtcNow().ToTimestamp();
        var certificates = kept.Certificates.UnionBy(snapshot.Revoked, pair => pair.Key);
        var tokens = _tokens.Where(pair => !snapshot.Tokens.ContainsKey(pair.Key))
            .Select(pair => KeyValuePair.Create(pair.Key, pair.Value.NotAfter))
            .Concat(sessions.Ended.All).UnionBy(kept.Tokens, pair => pair.Key);
        return new KeptRevocations
        {
            Certificates = { certificates.Where(pair => pair.Value.NotAfter > now).ToDictionary() },
            Tokens = { tokens.Where(pair => pair.Value > now).ToDictionary() },
        };
    }

    private KeptRevocations Read() =>
        KeptRevocations.Parser.ParseFrom(File.Exists(_file) ? Convert.FromBase64String(File.ReadAllText(_file)) : []);
}
