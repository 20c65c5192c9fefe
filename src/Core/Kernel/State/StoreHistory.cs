using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Node.V1;
using Microkernel.Store;
using Mvccpb;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>
/// A store that went back in time knows nothing about the present. Its first leader begins a new history, in which the
/// declarations stay and the requests, proofs and observations of the old one are void (ADR 0044).
/// </summary>
internal sealed class StoreHistory(IKeyValueStore store, IMemberLog log)
{
    /// <summary>The incarnation of a node that only a backup knows. No record of a resource has it.</summary>
    private const string Restored = "restored";

    /// <summary>What may have been carried out or cancelled in the time that was lost.</summary>
    private static readonly Table[] Requests =
    [
        Tables.FenceRequests, Tables.FenceResults, Tables.InFlightFencings, Tables.Moves, Tables.Restarts,
        Tables.Removals, Tables.Cleanups,
    ];

    private static readonly Table[] Observations =
        [Tables.Reports, Tables.Grants, Tables.DeviceChecks, Tables.Reservations, Tables.Obstacles];

    /// <summary>Whether a node has neither reported nor been taken for lost since a restore.</summary>
    public static bool IsUnmet(MemberRecord? member) =>
        member is { State: MemberState.Unspecified, Incarnation: Restored };

    /// <summary>Whether a node was given up without having reported since a restore.</summary>
    public static bool IsLeftBehind(MemberRecord? member) =>
        member is { State: MemberState.Offline, Incarnation: Restored };

    /// <summary>What still holds of a stored value; null for nothing. A core never sees more of a backup.</summary>
    public ByteString? ValueOf(KeyValue pair) =>
        pair.ModRevision > log.RestoredRevision ? pair.Value
        : IsUnder(pair, Observations) ? null
        : AttributeIn(pair) is { Lasting: false } ? null
        : IsUnder(pair, Tables.Members) ? Forget(MemberRecord.Parser.ParseFrom(pair.Value)).ToByteString()
        : Outlasting(pair);

    /// <summary>Whether the store has gone back in time, and still has the name of the earlier history.</summary>
    public bool IsDue(ClusterSnapshot snapshot) =>
        IsRecovered(snapshot) || (log.RestoredRevision > 0 && snapshot.History.Revision <= log.RestoredRevision);

    /// <summary>What a new leader writes with its own record; nothing where the store did not go back.</summary>
    /// <remarks>
    /// A recovery voids no state of a node: the survivor knows its own, and the operator has confirmed the other's.
    /// </remarks>
    public async Task<Transaction> BeginAsync(ClusterSnapshot snapshot, string id, CancellationToken ct)
    {
        var beginning = new Transaction();
        if (!IsDue(snapshot))
        {
            return beginning;
        }

        var isRecovered = IsRecovered(snapshot);
        if (isRecovered)
        {
            await RevokeLeasesAsync(ct);
        }

        var root = ByteString.CopyFromUtf8(Table.Root);
        var stored = await store.RangeAsync(new RangeRequest { Key = root, RangeEnd = KeyPrefix.EndOf(root) }, ct);
        foreach (var pair in stored.Kvs)
        {
            var value = isRecovered && pair.ModRevision > log.RestoredRevision ? Outlasting(pair) : ValueOf(pair);
            if (value != pair.Value)
            {
                var key = pair.Key.ToStringUtf8();
                beginning.If(StoreOperations.AtRevision(key, pair.ModRevision));
                beginning.Add(value is null ? StoreOperations.Delete(key) : StoreOperations.Put(key, value));
            }
        }
        if (!isRecovered)
        {
            // A resource may since have run where the backup says not to look. An empty record has it probed there.
            beginning.Add(
                from node in snapshot.OfKind(Object.SpecOneofCase.Node)
                where node.Node.Role != V1.NodeRole.Witness
                from resource in snapshot.NotProbedOn(node.Metadata.Name)
                where snapshot.Find(Object.SpecOneofCase.Resource, resource) is not null
                from instance in snapshot.InstancesOf(resource)
                where snapshot.Resources.GetValueOrDefault(new(node.Metadata.Name, instance)) is null or { Agent: "" }
                select Tables.Resources.Put(
                    new(node.Metadata.Name, snapshot.Renamed.InstanceNameOf(instance)),
                    new ResourceRecord()));
        }
        beginning.Add(Refreshes.Writes([Refreshes.All]));
        beginning.Add(Tables.History.Put(id));
        return beginning;
    }

    /// <summary>A lock may have gone to another holder. A restore writes its first snapshot without leases.</summary>
    private async Task RevokeLeasesAsync(CancellationToken ct)
    {
        foreach (var lease in (await store.LeaseLeasesAsync(new(), ct)).Leases)
        {
            await store.LeaseRevokeAsync(new() { ID = lease.ID }, ct);
        }
    }

    private static AttributeRecord? AttributeIn(KeyValue pair) =>
        IsUnder(pair, Tables.Attributes) ? AttributeRecord.Parser.ParseFrom(pair.Value) : null;

    private bool IsRecovered(ClusterSnapshot snapshot) => snapshot.Leader?.Term < log.RecoveredTerm;

    /// <summary>What is left of a value in any store that has gone back, by a restore or by a recovery.</summary>
    /// <remarks>
    /// That a node is to leave is a request too, although it is part of a declaration. Drivers compare their lasting
    /// attributes with the history's name, but OCF agents know no histories.
    /// </remarks>
    private static ByteString? Outlasting(KeyValue pair) =>
        IsUnder(pair, Requests) || AttributeIn(pair) is { Lasting: true, Driver: "ocf" } ? null
        : IsUnder(pair, Tables.Objects) && Object.Parser.ParseFrom(pair.Value) is { Node.Leave: true } leaving
            ? new Object(leaving) { Node = { Leave = false } }.ToByteString()
        : pair.Value;

    private static MemberRecord Forget(MemberRecord member) =>
        new MemberTransition(MemberEvent.Restored, "it has not reported since the backup was restored")
        {
            Incarnation = Restored,
        }.Apply(member, now: null);

    private static bool IsUnder(KeyValue pair, params Table[] tables)
    {
        var key = pair.Key.ToStringUtf8();
        return Array.Exists(tables, table => table.Contains(key));
    }
}
