using Microkernel.Api.Impacts;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>
/// A node is deleted or made a witness only when it is known to be empty: the cluster neither stops anything there
/// afterwards, nor fences it. Pure.
/// </summary>
internal static class EmptyNodeRule
{
    private const int NamedMax = 5;

    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after) =>
    [
        .. before.Members.Keys.Where(node => before.RunsResources(node) && !after.RunsResources(node))
            .Select(node => Against(before, node)).OfType<Objection>(),
        .. before.Members.Keys.Where(node => !before.IsDrained(node) && after.IsDrained(node))
            .Select(node => OrphanOn(after, node)).OfType<string>().Select(why => new Objection(why)),
    ];

    /// <summary>Why a deleted resource keeps a node from being emptied; null where none does.</summary>
    public static string? OrphanOn(ClusterSnapshot snapshot, string node) => (
        from cluster in snapshot.OfKind(Kind.Cluster)
        where cluster.Cluster is { HasStopOrphans: true, StopOrphans: false }
        from at in snapshot.Resources.NotableOn(node).Select(pair => pair.Key)
        where snapshot.DeclarationOf(at.Resource) is null && Claims.IsHeld(snapshot, at)
        select $"the deleted {at.Resource} stays on {node}, as stopOrphans is false. "
            + "Declare it again or set stopOrphans to true")
        .FirstOrDefault();

    private static Objection? Against(ClusterSnapshot snapshot, string node)
    {
        var member = snapshot.Members[node];
        if (string.Join(", ", Claims.On(snapshot, node).Take(NamedMax)) is { Length: > 0 } claimed)
        {
            var remedy = member.State == MemberState.Online
                ? $"Empty it first: mkctl standby {node} --wait"
                : $"Fence it first, or if you know that it is off: mkctl fence confirm {node}";
            return new Objection($"{node} may still run {claimed}. {remedy}", IsRisk: false);
        }

        // A request for its removal has had it probed.
        return member is { State: not MemberState.Offline, Incarnation.Length: > 0 }
            && !snapshot.Removals.ContainsKey(node)
            && Refreshes.Unmanaged(snapshot, node).FirstOrDefault() is { } unwatched
            ? new Objection(
                $"{unwatched.Name()} is disabled, unmanaged or in maintenance, and may have been started on {node} by "
                + $"hand. Run 'mkctl node down {node} --wait' first")
            : null;
    }
}
