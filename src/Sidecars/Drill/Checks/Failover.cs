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

    /// <summary>What the check of each resource had to leave open.</summary>
    public Dictionary<string, List<string>> NotChecked { get; init; } = [];

    /// <summary>The node that each resource would try first.</summary>
    public Dictionary<string, string> FirstTargets { get; init; } = [];

    /// <summary>Where an earlier run of a resource no longer proves anything.</summary>
    public HashSet<(string Resource, string Node)> Doubted { get; init; } = [];

    public HashSet<string> HeldUp { get; init; } = [];

    /// <summary>
    /// Plans the loss and checks each start on its target. The cluster tries the next node when a start fails, and so
    /// does this: only what finds no node at all is an obstacle.
    /// </summary>
    public static async Task<Failover> RehearseAsync(
        ClusterQueries queries, DrillSnapshot snapshot, GetPlanResponse now, string lost)
    {
        var first = new PlacementCheck(snapshot, now, await queries.PlanAsync(lost, []), lost);
        var (places, failing) = (first, new List<TargetFault>());
        var beside = new List<TargetFault>();
        var notChecked = new Dictionary<string, List<string>>();
        var doubted = new HashSet<(string, string)>();
        List<TargetFault> faults;
        for (var round = 1; ; round++)
        {
            faults = [];
            var companions = new Companions(queries, snapshot, places);
            // All hosts begin to validate now. Each check below waits for its own answer, or its exception.
            foreach (var (resource, _, target) in places.Starts)
            {
                _ = queries.AgentAsync(target, resource);
            }

            foreach (var (resource, source, target) in places.Starts.Concat(places.Heirs))
            {
                var check = new Target(queries, snapshot, companions, resource, source, target);
                faults.AddRange(await check.CheckAsync());
                notChecked[resource.Name()] = check.NotChecked;
                if (check.IsDoubted)
                {
                    doubted.Add((resource.Name(), target));
                }
            }

            foreach (var fault in faults.Where(one => one.Finding.Weight == DrillWeight.Obstacle))
            {
                fault.Finding.Obstacle = new TakeoverObstacle
                {
                    Resource = fault.Resource,
                    Node = fault.Node,
                    Code = "MK-DRILL",
                    Reason = fault.Finding.Message,
                };
            }

            if (!faults.Exists(fault => fault.FailsStart) || round == RoundsMax)
            {
                break;
            }

            failing.AddRange(faults.Where(fault => fault.FailsStart));
            beside.AddRange(faults.Where(fault => !fault.FailsStart));
            places = new PlacementCheck(snapshot, now, await queries.PlanAsync(
                lost, failing.Select(fault => (fault.Resource, fault.Node)).Distinct()), lost);
        }

        // What else is wrong on a node that was given up must be fixed too.
        failing.AddRange(beside.Where(fault => snapshot.InstanceOn(fault.Resource, fault.Node) is null
            && places.TargetOf(fault.Resource) != fault.Node));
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
            places.Moves, [.. placed.Judge(), .. failing.Concat(faults).Select(fault => fault.Finding)])
        {
            NotChecked = notChecked,
            Doubted = doubted,
            FirstTargets = first.Moves.ToDictionary(move => move.Resource, move => move.Node),
            HeldUp = [.. places.HeldUp],
        };
    }
}
