using Etcdserverpb;
using Google.Protobuf;
using Microkernel.EtcdGateway.Patroni;
using Mvccpb;

namespace Microkernel.EtcdGateway;

/// <summary>One reading of the keys that say who leads a gateway's clients, and who could.</summary>
internal sealed class Election(GatewaySettings settings, ResponseHeader header, List<KeyValue> keys, bool isHeld)
{
    private static readonly string[] OfPatroni =
    [
        "initialize", "config", "sync", "failover", "status", DeclaredSettings.AgreedKey,
        PatroniKeys.Members, PatroniKeys.Keepers, PatroniKeys.Restarts, PatroniKeys.Copies, PatroniKeys.Maintenance,
    ];

    /// <summary>Whether they are of another history, and say nothing about the present.</summary>
    public bool IsHeld => isHeld;

    public long Revision => header.Revision;

    public KeyValue? Leader => Find(settings.LeaderKeyOrDefault);

    public LastLeader? LastLeader => Leader is { } pair && pair.Value.ToStringUtf8() != PatroniKeys.Undecided
        ? new(header.RaftTerm, pair.ModRevision, pair.Value.ToStringUtf8())
        : null;

    public PatroniKeys Patroni => field ??= new(
        Below(settings.Folder).ToDictionary(pair => pair.Key, pair => pair.Value.Value.ToStringUtf8()));

    /// <summary>The records of <see cref="LeaseHolders"/>, by node.</summary>
    public Dictionary<string, KeyValue> Holders => Below(LeaseHolders.FolderOf(settings));

    /// <exception cref="Grpc.Core.RpcException">The core does not answer.</exception>
    public static async Task<Election> ReadAsync(GatewaySettings settings, CoreLink core, CancellationToken ct)
    {
        var history = new PrefixHistory(settings, core.Channel);
        var isHeld = await history.IsHeldAsync(core.OptionsOf(ct));
        string[] wanted =
        [
            settings.LeaderKeyOrDefault, LeaseHolders.FolderOf(settings),
            .. OfPatroni.Select(name => settings.Folder + name),
        ];
        var (header, keys) = await core.ReadAsync(wanted, ct);
        return new(settings, header, keys, isHeld);
    }

    /// <summary>The lease of the keys that name a node; 0 for none.</summary>
    public long LeaseOf(string node) => Leader is { Lease: not 0 } leader && leader.Value.ToStringUtf8() == node
        ? leader.Lease
        : Find(settings.Folder + PatroniKeys.Members + node)?.Lease ?? 0;

    /// <summary>One of Patroni's keys; without a value if it is missing.</summary>
    public KeyValue KeyOf(string name) =>
        Find(settings.Folder + name) ?? new() { Key = ByteString.CopyFromUtf8(settings.Folder + name) };

    private KeyValue? Find(string key) => keys.Find(pair => pair.Key.ToStringUtf8() == key);

    private Dictionary<string, KeyValue> Below(string folder) => keys.DistinctBy(pair => pair.Key.ToStringUtf8())
        .Where(pair => pair.Key.ToStringUtf8().StartsWith(folder, StringComparison.Ordinal))
        .ToDictionary(pair => pair.Key.ToStringUtf8()[folder.Length..]);
}
