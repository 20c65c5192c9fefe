using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>A move that evens out the load.</summary>
/// <param name="Request">What to ask for.</param>
/// <param name="From">Where the resource is now.</param>
/// <param name="Interrupted">Resources that stop or are demoted for it; none in a live migration.</param>
public sealed record BalancingMove(MoveRequest Request, string From, IReadOnlyList<string> Interrupted);

/// <summary>
/// Chooses moves that even out the number of resources on the nodes; of a clone only the promoted role counts. The
/// cluster's scheduler plans each candidate, so constraints and capacities hold, and what follows a resource counts.
/// </summary>
public sealed class Rebalancer(GetStatusResponse status, Func<GetPlanRequest, Task<GetPlanResponse>> plan)
{
    private readonly HashSet<string> _clones = [.. status.Resources.Where(one => one.Cloned).Select(one => one.Name)];

    /// <summary>Returns the load of each node that is in service, after a plan.</summary>
    public Dictionary<string, int> LoadAfter(GetPlanResponse planned)
    {
        var places = status.Resources.SelectMany(StatusQueries.PlacesOf).ToList();
        return status.Nodes
            .Where(node => node is { State: NodeState.Online, Witness: false, Standby: false, Maintenance: false })
            .ToDictionary(
                node => node.Name,
                node => places.Count(place => place == node.Name)
                    + planned.Actions.Where(action => action.Node == node.Name).Sum(EffectOf));
    }

    /// <summary>Returns the moves, and the plan of all together.</summary>
    /// <param name="live">Resources that can migrate live, which are tried first.</param>
    /// <param name="mayInterrupt">Whether a move may restart something.</param>
    public async Task<(List<BalancingMove> Moves, GetPlanResponse Plan)> ChooseAsync(
        IReadOnlySet<string> live, bool mayInterrupt)
    {
        var moves = new List<BalancingMove>();
        var planned = new GetPlanResponse();
        foreach (var resource in status.Resources.OrderBy(one => !live.Contains(one.Name)).DistinctBy(UnitOf))
        {
            var load = LoadAfter(planned);
            if (!resource.Managed || resource.PlacesOf().ToList() is not [var from]
                || planned.Actions.Any(action => action.Resource == resource.Name))
            {
                continue;
            }

            foreach (var (to, _) in load.Where(one => one.Value + 1 < load.GetValueOrDefault(from))
                .OrderBy(one => one.Value))
            {
                var move = new MoveRequest { Resource = UnitOf(resource), Node = to };
                var next = await plan(new GetPlanRequest { Moves = { moves.Select(one => one.Request), move } });
                var interrupted = InterruptedBy(next).Except(InterruptedBy(planned)).ToList();
                if (next is { Obstacles: [], Assessment: null or { Impacts: [] } } && IsMoreEven(LoadAfter(next), load)
                    && (mayInterrupt || interrupted.Count == 0))
                {
                    moves.Add(new BalancingMove(move, from, interrupted));
                    planned = next;
                    break;
                }
            }
        }

        return (moves, planned);
    }

    private static string UnitOf(ResourceStatus resource) => resource.Group.Length > 0 ? resource.Group : resource.Name;

    private static bool IsMoreEven(Dictionary<string, int> next, Dictionary<string, int> load) =>
        next.Values.Sum() == load.Values.Sum() && next.Values.Sum(n => n * n) < load.Values.Sum(n => n * n);

    internal static IEnumerable<string> InterruptedBy(GetPlanResponse planned) =>
        planned.Actions.Where(action => action.Operation is "stop" or "demote").Select(action => action.Resource)
            .Except(planned.Actions.Where(action => action.Operation == "migrate_to")
                .Select(action => action.Resource));

    private bool IsOfClone(PlannedAction action) => _clones.Contains(action.Resource.Split(':')[0]);

    /// <summary>A live migration ends with a stop on its source.</summary>
    private int EffectOf(PlannedAction action) => (action.Operation, IsOfClone(action)) switch
    {
        ("start" or "migrate_from", false) or ("promote", true) => 1,
        ("stop", false) or ("demote", true) => -1,
        _ => 0,
    };
}
