using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using RequestOp = Etcdserverpb.RequestOp;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// A claim ends with its node's boot, but work by hand on a node in maintenance may include a reboot. What the node had
/// is therefore reserved for it, until the maintenance ends or an operator fences it or confirms it off. Pure.
/// </summary>
internal static class Reservations
{
    /// <summary>The instances that are reserved for a node, each with whether its role is.</summary>
    public static Dictionary<string, bool> On(ClusterSnapshot snapshot, string node) => snapshot.Reservations
        .Where(pair => pair.Key.Node == node && IsInForce(snapshot, pair.Key))
        .DistinctBy(pair => snapshot.Renamed.NameOf(pair.Key.Resource))
        .ToDictionary(pair => snapshot.Renamed.NameOf(pair.Key.Resource), pair => pair.Value.Promoted);

    /// <summary>The writes that the leader must make before it plans; none where the table is up to date.</summary>
    public static List<RequestOp> Update(ClusterSnapshot snapshot)
    {
        var ended = snapshot.Reservations.Keys.Where(at => !IsInForce(snapshot, at));
        var begun =
            from node in snapshot.Members.Keys
            where snapshot.HasOwnMaintenance(node)
            from at in LapsedClaims.On(snapshot, node)
            let record = snapshot.Resources[at]
            let stored = at with { Resource = snapshot.Renamed.InstanceNameOf(at.Resource) }
            let isPromoted = Claims.IncludesRole(record)
            where record.Agent.Length > 0 && IsInForce(snapshot, stored) && !snapshot.Reservations.ContainsKey(stored)
                && !IsTakenOver(snapshot, at, isPromoted)
            select Tables.Reservations.Put(stored, new ReservationRecord { Promoted = isPromoted });
        return [.. ended.Select(Tables.Reservations.Delete).Concat(begun).Take(Transaction.BatchMax)];
    }

    private static bool IsInForce(ClusterSnapshot snapshot, ResourceOnNode stored)
    {
        var at = stored with { Resource = snapshot.Renamed.NameOf(stored.Resource) };
        return snapshot.HasOwnMaintenance(at.Node) && snapshot.DeclarationOf(at.Resource) is not null
            && snapshot.Members.GetValueOrDefault(at.Node) is { Proof: null or { WasOff: true } }
            && !(snapshot.Reservations.GetValueOrDefault(stored) is { } row && IsTakenOver(snapshot, at, row.Promoted));
    }

    /// <summary>Whether another node has it by now, because it was recovered or moved by hand.</summary>
    private static bool IsTakenOver(ClusterSnapshot snapshot, ResourceOnNode at, bool isRole) =>
        snapshot.Members.Keys.Select(node => at with { Node = node }).Any(other => other != at
            && Claims.IsHeld(snapshot, other) && snapshot.Resources[other] is { State: RecordedState.Started } record
            && (record.Promoted || !isRole));
}
