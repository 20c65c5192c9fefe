using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>What a pulled cable would cost the addresses on a host. Pure.</summary>
internal static class ServiceCable
{
    /// <summary>The ocf driver looks each second, and reports a link that has been down for four.</summary>
    private static readonly TimeSpan Noticed = TimeSpan.FromSeconds(5);

    /// <summary>It calls a link steady this long after its return.</summary>
    private static readonly TimeSpan Steady = TimeSpan.FromSeconds(45);

    /// <summary>The scheduler's penalty for a dead link.</summary>
    private const int HoldingScore = 100_000;

    public static IEnumerable<DrillWait> WaitsOf(DrillSnapshot snapshot, DrillLoss loss)
    {
        var addresses = loss.Moves.Where(move =>
            snapshot.Find(V1.Object.SpecOneofCase.Resource, move.Resource) is { } declared
            && HostRequirements.AddressAgents.Contains(declared.Resource.Agent.Split(':')[^1])).ToList();
        var waits = addresses.ConvertAll(move => WaitOf(snapshot, loss.Node, move));
        var wait = waits.Contains(null) ? null : waits.Max()?.ToDuration();
        return addresses.Count == 0 ? [] : [new DrillWait { Fault = DrillFault.ServiceCable, Wait = wait }];
    }

    private static TimeSpan? WaitOf(DrillSnapshot snapshot, string from, DrillMove move)
    {
        var obstacles = snapshot.Status.Resources.Where(one => one.Name == move.Resource)
            .SelectMany(one => one.Obstacles).Where(one => one.Node == move.Node).ToList();
        return move.Node.Length == 0 || IsHeld(snapshot, from, move.Resource) ? null
            : obstacles.Count == 0 ? Noticed
            : obstacles.TrueForAll(one => one.Code == "MK-LINK-UNSTEADY") ? Steady
            : null;
    }

    private static bool IsHeld(DrillSnapshot snapshot, string node, string address) => snapshot.Objects.Any(one =>
        one switch
        {
            { Cluster.Stickiness: >= HoldingScore } => true,
            { Resource.Stickiness: >= HoldingScore } or { Group.Stickiness: >= HoldingScore } =>
                snapshot.WholeOf(one.Metadata.Name) == snapshot.WholeOf(address),
            { Location: { Score: >= HoldingScore } location } =>
                location.Node == node && snapshot.WholeOf(location.Resource) == snapshot.WholeOf(address),
            _ => false,
        });
}
