using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>What would become of the resources after the loss of one node.</summary>
/// <param name="Moves">What would be interrupted, and where it would come back.</param>
/// <param name="Findings">What stands in the way.</param>
internal sealed record Failover(IReadOnlyList<DrillMove> Moves, IReadOnlyList<DrillFinding> Findings)
{
    public static readonly Failover None = new([], []);

    /// <summary>Nodes that a resource is followed to, one failed start after the other.</summary>
    private const int RoundsMax = 8;

    /// <summary>
    /// Plans the loss and checks each start on its target. The cluster tries the next node when a start fails, and so
    /// does this: only what finds no node at all is an obstacle.
    /// </summary>
    public static async Task<Failover> RehearseAsync(
        ClusterQueries queries, DrillSnapshot snapshot, GetPlanResponse now, string lost)
    {
        var first = new PlacementCheck(snapshot, now, await queries.PlanAsync(lost, []), lost);
        var (places, failing) = (first, new List<TargetFault>());
        List<TargetFault> faults;
        for (var round = 1; ; round++)
        {
            faults = [];
            foreach (var (resource, source, target) in places.Starts)
            {
                faults.AddRange(await new Target(queries, snapshot, resource, source, target).CheckAsync());
            }

            if (!faults.Exists(fault => fault.FailsStart) || round == RoundsMax)
            {
                break;
            }

            failing.AddRange(faults.Where(fault => fault.FailsStart));
            places = new PlacementCheck(snapshot, now, await queries.PlanAsync(
                lost, failing.Select(fault => (fault.Resource, fault.Node)).Distinct()), lost);
        }
        foreach (var fault in failing)
        {
            if (places.TargetOf(fault.Resource) is { } other)
            {
                (fault.Finding.Weight, fault.Finding.Message) =
                    (DrillWeight.Warning, $"{fault.Finding.Message}; it would go to {other} instead");
            }
        }

        // What finds no place behind a failed start is only a consequence.
        var placed = failing.Exists(fault => fault.Finding.Weight == DrillWeight.Obstacle) ? first : places;
        return new Failover(
            places.Moves, [.. placed.Judge(), .. failing.Concat(faults).Select(fault => fault.Finding)]);
    }
}
