using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>
/// Compares the plan after the loss of a node with the current plan: what can run now must be able to run then. Pure.
/// </summary>
internal sealed class PlacementCheck(DrillSnapshot snapshot, GetPlanResponse now, GetPlanResponse then, string lost)
{
    /// <summary>What the DRBD driver and LINBIT's agent report for a disk that is up to date and connected.</summary>
    private const int ConnectedDrbdScore = 10000;

    private readonly ILookup<string, PlannedPlacement> _now = ByResource(
        now.Placements.Where(place => place.Node.Length > 0));
    private readonly ILookup<string, PlannedPlacement> _then = ByResource(then.Placements);

    /// <summary>The starts that the loss adds, each with a node where the resource is now.</summary>
    public IEnumerable<(V1.Object Resource, string Source, string Target)> Starts =>
        from action in Added("start")
        where snapshot.InstanceOn(action.Resource, action.Node) is null
        let source = _now[action.Resource].OrderBy(place => place.Node != lost).First().Node
        let resource = snapshot.Resource(action.Resource)
        where resource is not null
        select (resource, source, action.Node);

    public IEnumerable<(string Resource, string Node)> Stops => Actions(then, "stop");

    /// <summary>The clones of the lost node, each with a node whose instance would get their role or clients.</summary>
    public IEnumerable<(V1.Object Resource, string Source, string Target)> Heirs =>
        from target in Starts.Where(start => HostRequirements.AddressOf(start.Resource.Resource) is not null)
            .Select(start => start.Target).Union(Added("promote").Select(action => action.Node))
        from name in _now.Select(placed => placed.Key)
        where snapshot.InstanceOn(name, lost) is not null && snapshot.InstanceOn(name, target) is not null
        let resource = snapshot.Resource(name)
        where resource is not null && !snapshot.Ignores(name, "all")
        select (resource, lost, target);

    /// <summary>The resources that have a place, but whose start would wait for something.</summary>
    public IEnumerable<string> HeldUp => then.Notices
        .Where(one => one.Code is "start-held-up" or "action-held-up" && one.Node != lost)
        .ExceptBy(now.Notices.Select(one => one.Message), one => one.Message)
        .Select(one => Outlook.ResourceOf(one.Resource));

    public IReadOnlyList<DrillMove> Moves =>
    [
        .. Missing.Select(one => new DrillMove { Resource = one.Resource, Promoted = one.Role })
            .Concat(Added("promote")
                .Select(action => new DrillMove { Resource = action.Resource, Node = action.Node, Promoted = true }))
            .Concat(Added("start").Select(action => new DrillMove { Resource = action.Resource, Node = action.Node }))
            .DistinctBy(move => move.Resource),
    ];

    /// <summary>What runs, or is promoted, now and would be so nowhere. One instance of a clone is enough.</summary>
    private IEnumerable<(string Resource, bool Role)> Missing =>
        from placed in _now
        where !HostCheck.Is(snapshot.Resource(placed.Key)?.Resource)
        let left = Left(placed.Key).ToList()
        where (left.Count == 0 || (placed.Any(place => place.Promoted) && !left.Exists(place => place.Promoted)))
            && !snapshot.Ignores(placed.Key, "all") && !AwaitElection.Contains(placed.Key)
        select (placed.Key, left.Count > 0);

    /// <summary>Databases that choose their next primary only after the loss, so that no plan shows it.</summary>
    private IEnumerable<string> Electing =>
        from placed in _now
        join resource in snapshot.Status.Resources on placed.Key equals resource.Name
        where resource.ElectsPrimary
        where placed.Any(place => place.Promoted) && !Left(placed.Key).Any(place => place.Promoted)
            && Left(placed.Key).Any(place => snapshot.InstanceOn(placed.Key, place.Node) is not null)
        select placed.Key;

    private HashSet<string> AwaitElection => field ??= snapshot.WithFollowers(Electing);

    /// <summary>A node that a resource would run on; null for none.</summary>
    public string? TargetOf(string resource) => Left(resource).FirstOrDefault()?.Node;

    public IEnumerable<DrillFinding> Judge()
    {
        if (snapshot.Status.Nodes.FirstOrDefault(node => node.Name == lost) is { Needed.Length: > 0 } needed)
        {
            yield return Finding.Of(
                DrillWeight.Obstacle, DrillCheck.Replica, "Node", lost, needed.Needed,
                "Bring back what is missing, and wait until it is in sync.");
        }

        foreach (var resource in Electing.Where(name => !snapshot.Ignores(name, "all")))
        {
            yield return Finding.Of(DrillWeight.Unchecked, DrillCheck.Place, "Resource", resource,
                $"{resource} elects its own primary: the drill cannot tell which replica would take over",
                $"Check the replicas with the database's own tools, or try it: mkctl drill --real {lost}.");
        }

        foreach (var node in snapshot.Online.Where(node => node.State == NodeState.Joining
            && Moves.Any(move => move.Node == node.Name)))
        {
            yield return Finding.Of(DrillWeight.Unchecked, DrillCheck.Place, "Node", node.Name,
                $"{node.Name} takes nothing over until it has been probed", "Wait until it is online.");
        }

        foreach (var (resource, role) in Missing.DistinctBy(one => snapshot.WholeOf(one.Resource)))
        {
            var name = snapshot.WholeOf(resource);
            if (WhyUnmanaged(resource) is { } unmanaged)
            {
                yield return Finding.Of(DrillWeight.Obstacle, DrillCheck.Place, "Node", lost,
                    $"{name} would not be recovered while {unmanaged}", "End the maintenance when the work is done.");
                continue;
            }

            // In a status, the scheduler's words for the supposed loss would read as news.
            var why = _then[resource].OrderBy(place => role ? place.Node.Length == 0 : place.Node != lost)
                .FirstOrDefault()?.Reason
                .Replace($"{lost} is to be fenced", $"{lost} would be gone", StringComparison.Ordinal)
                .Replace("is lost and not fenced", "would not be fenced", StringComparison.Ordinal);
            yield return role
                ? Finding.Of(DrillWeight.Obstacle, DrillCheck.Replica, "Resource", resource,
                    $"no replica of {name} could be promoted: {why}",
                    $"See whether the replicas are in sync: mkctl why {name}.")
                : Finding.Of(DrillWeight.Obstacle, DrillCheck.Place, "Node", lost,
                    $"{name} would run nowhere: {why}",
                    $"Fix what is named. If it may stay down, annotate it with '{DrillSnapshot.Ignore}: all'.");
        }
        var known = now.Notices.Select(notice => notice.Message)
            .Concat(Missing.Select(one => one.Resource)).Concat(AwaitElection).ToHashSet();
        foreach (var notice in then.Notices.Where(one => one.Code is "start-held-up" or "action-held-up"
            && one.Node != lost && !known.Contains(one.Message)))
        {
            if (Outlook.ResourceOf(notice.Resource) is var resource && _now.Contains(resource)
                && !known.Contains(resource) && !snapshot.Ignores(resource, "all"))
            {
                yield return Finding.Of(
                    DrillWeight.Obstacle, DrillCheck.Place, "Node", lost, notice.Message, "Look at 'mkctl status'.");
            }
        }

        // A secondary that has lost its connection still calls its disk up to date.
        foreach (var (resource, node) in Added("promote"))
        {
            if (snapshot.Resource(resource)?.Resource.Agent is "drbd:resource" or "drbd:volume" or "ocf:linbit:drbd" &&
                snapshot.InstanceOn(resource, node) is { PromotionScore: < ConnectedDrbdScore })
            {
                yield return Finding.Of(DrillWeight.Obstacle, DrillCheck.Replica, "Resource", resource,
                    $"{resource} on {node} is not connected to its primary, or has yet to catch up with it",
                    $"On {node}: drbdadm status.");
            }
        }
    }

    private string? WhyUnmanaged(string resource) =>
        snapshot.Cluster.Maintenance ? "the cluster is in maintenance"
        : snapshot.Node(lost).Maintenance && snapshot.InstanceOn(resource, lost) is not null
            ? $"{lost} is in maintenance"
        : null;

    private IEnumerable<PlannedPlacement> Left(string resource) =>
        _then[resource].Where(place => place.Node.Length > 0 && place.Node != lost);

    private IEnumerable<(string Resource, string Node)> Added(string operation) =>
        Actions(then, operation).Except(Actions(now, operation))
            .Where(action => _now.Contains(action.Resource) && !snapshot.Ignores(action.Resource, "all"));

    private static IEnumerable<(string Resource, string Node)> Actions(GetPlanResponse plan, string operation) =>
        plan.Actions.Where(action => action.Operation == operation)
            .Select(action => (Outlook.ResourceOf(action.Resource), action.Node));

    private static ILookup<string, PlannedPlacement> ByResource(IEnumerable<PlannedPlacement> placements) =>
        placements.ToLookup(place => Outlook.ResourceOf(place.Resource));
}
