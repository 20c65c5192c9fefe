using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;
using static Microkernel.V1.Object;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Scheduling.Tests.Properties;

/// <summary>Carries out a plan in some order that it allows, and tells the first rule that a step breaks.</summary>
internal sealed class Watch
{
    private readonly World _world;
    private readonly Plan _plan;
    private readonly HashSet<string> _leftAlone;
    private readonly List<(string Dependent, string Primary, int Score)> _colocations = [];
    private readonly List<(string First, string Then, bool Symmetrical, bool EachNode)> _orders = [];
    private readonly List<(string First, string Then, bool Symmetrical, bool EachNode)> _roleOrders;

    public Watch(World world, Plan plan)
    {
        _world = world;
        _plan = plan;
        _leftAlone = [.. plan.Placements.Where(p => p.Reason.StartsWith(
            "no action is taken on it", StringComparison.Ordinal))
            .Select(p => Bare(p.Resource))];

        // A clone has no instances where all nodes are witnesses.
        _leftAlone.UnionWith(world.Resources.Except(plan.Placements.Select(p => Bare(p.Resource))));
        foreach (var group in world.Groups.Select(g => g.Group))
        {
            for (var i = 1; i < group.Members.Count; i++)
            {
                // Members of a cloned group need the one before them of their own instance.
                _colocations.Add((group.Members[i], group.Members[i - 1], Scores.Infinity));
                _orders.Add((group.Members[i - 1], group.Members[i], true, group.Clone_ is not null));
            }
        }

        _roleOrders = [.. world.Of(SpecOneofCase.Order).Select(o => o.Order)
            .Where(o => o is { Kind: OrderKind.Mandatory, FirstAction: OrderAction.Promote })
            .SelectMany(PairsOf)];
        _colocations.AddRange(world.Of(SpecOneofCase.Colocation).Select(o => o.Colocation)
            .Where(c => c.ResourceRole != Role.Promoted && c.WithRole != Role.Promoted)
            .SelectMany(c => Members(c.Resource).Select(member => (member, Last(c.With), c.Score))));
        _orders.AddRange(world.Of(SpecOneofCase.Order).Select(o => o.Order).Where(o => o.Kind == OrderKind.Mandatory)
            .SelectMany(PairsOf));
    }

    /// <summary>Returns the rule that is broken, or null. The world is then as after the plan.</summary>
    public string? Play(Tape tape)
    {
        var open = _plan.Actions.ToList();
        var done = new HashSet<int>();
        while (open.Count > 0)
        {
            var ready = open.Where(a => a.After.All(done.Contains)).ToList();
            if (ready.Count == 0)
            {
                return "actions wait for each other in a loop";
            }

            var action = ready[tape.Below(ready.Count)];
            var broken = action.UnderWay ? null : action.Kind switch
            {
                ActionKind.Start => OnStart(action),
                ActionKind.Stop => OnStop(action),
                ActionKind.Promote => OnPromote(action),
                ActionKind.Demote => OnDemote(action),
                ActionKind.MigrateTo or ActionKind.MigrateFrom => OnMigrate(action),
                ActionKind.Fence => OnFence(action),
                _ => null,
            };
            if (broken is not null)
            {
                return $"{action.Kind} {action.Resource} on {action.Node}: {broken}";
            }

            _world.Apply(action);
            open.Remove(action);
            done.Add(action.Id);
        }

        return null;
    }

    // Clones that interleave need the instance of their own node alone. Within one cloned group Pacemaker takes both
    // ends of an order for the same clone, so that it says no more than the group does.
    private bool IsNodeByNode(string first, string then) =>
        _world.CloneOf(first) is not null && _world.CloneOf(then) is { } clone
        && (clone.Interleave || (_world.GroupOf(first) is { } group && group == _world.GroupOf(then)));

    private bool MayAct => _world.Quorate || _world.Cluster.NoQuorumPolicy == NoQuorumPolicy.Ignore;

    // Without a quorum what runs continues, where the policy lets it: a restart is a part of that.
    private bool MayRestart(PlannedAction start) =>
        Ran(start) && (_world.Cluster.NoQuorumPolicy == NoQuorumPolicy.Freeze
            || (_world.Cluster.NoQuorumPolicy == NoQuorumPolicy.Demote
                && _world.CloneOf(Bare(start.Resource)) is { Promotable: not null }));

    private string? OnStart(PlannedAction start)
    {
        var resource = Bare(start.Resource);
        if (!CanRun(start.Node) || (!MayAct && !MayRestart(start)))
        {
            return "the node may not run anything";
        }

        if (!Fits(start.Node, resource))
        {
            return "the node has no room for it";
        }

        var clone = _world.CloneOf(resource);
        if (clone is null or { GloballyUnique: true })
        {
            if (_world.NodesRunning(start.Resource).Any())
            {
                return $"it is active on {string.Join(", ", _world.NodesRunning(start.Resource))}";
            }

            if (_world.Nodes.Values.FirstOrDefault(n => MayHide(n, start.Resource)) is { } hidden)
            {
                return $"it may be active on {hidden.Name}";
            }
        }
        else if (_world.IsActive((start.Node, start.Resource)))
        {
            return "it is active there";
        }
        else if (clone.HasMax && _world.NodesRunning(resource).Count() >= clone.Max)
        {
            return $"there are {clone.Max} already";
        }

        return OnStartAmongOthers(start, resource);
    }

    private string? OnStartAmongOthers(PlannedAction start, string resource)
    {
        foreach (var (first, then, _, eachNode) in _orders)
        {
            if (then == resource && !Well(first).Any(n => !eachNode || n == start.Node))
            {
                return $"{first} does not run";
            }
        }

        foreach (var (first, _, _, eachNode) in _roleOrders.Where(order => order.Then == resource))
        {
            if (!Promoted(first).Any(n => !eachNode || n == start.Node))
            {
                return $"{first} is not promoted";
            }
        }

        foreach (var (dependent, primary, score) in _colocations.Where(c => Math.Abs(c.Score) == Scores.Infinity))
        {
            var other = dependent == resource ? primary : primary == resource ? dependent : null;
            var isClone = other is not null && (_world.CloneOf(other) ?? _world.CloneOf(resource)) is not null;
            if (other is not null && IsFree(other) && !(isClone && score > 0)
                && Running(other).Any(n => (n == start.Node) != (score > 0) && !(score > 0 && HasLeft(n, other))))
            {
                return $"{other} is {(score > 0 ? "elsewhere" : "there")}";
            }
        }

        return null;
    }

    private string? OnStop(PlannedAction stop)
    {
        if (_world.Nodes[stop.Node] is not { Condition: NodeCondition.Online, Maintenance: false })
        {
            return "nothing may be touched there";
        }

        var resource = Bare(stop.Resource);
        foreach (var (first, then, symmetrical, eachNode) in _orders)
        {
            // As long as another instance runs, what needs one has it.
            if (first == resource && symmetrical && IsFree(then) && IsLast(stop, eachNode)
                && Running(then).Any(n => !eachNode || n == stop.Node))
            {
                return $"{then} needs it and runs";
            }
        }

        return null;
    }

    private string? OnDemote(PlannedAction demote) => _roleOrders
        .Where(order => order.First == Bare(demote.Resource) && order.Symmetrical && IsFree(order.Then)
            && Promoted(order.First).Count(n => !order.EachNode || n == demote.Node) == 1
            && Promoted(order.First).Contains(demote.Node)
            && _world.At((demote.Node, demote.Resource)).State == ObservedState.Promoted
            && Running(order.Then).Any(n => !order.EachNode || n == demote.Node))
        .Select(order => $"{order.Then} needs it promoted and runs").FirstOrDefault();

    private string? OnPromote(PlannedAction promote)
    {
        var max = _world.CloneOf(Bare(promote.Resource))!.Promotable is { HasMax: true } said ? said.Max : 1;
        var promoted = _world.Seen.Where(s => Bare(s.Key.Resource) == Bare(promote.Resource)
            && _world.Nodes[s.Key.Node].Condition != NodeCondition.Offline
            && (s.Value.State == ObservedState.Promoted || s.Value.MayBePromoted)).Select(s => s.Key.Node).ToList();
        return !Runs(promote.Node, promote.Resource) ? "it is not started there"
            : promoted.Count >= max ? $"it is promoted on {string.Join(", ", promoted)}"
            : _world.Nodes.Values.FirstOrDefault(n => MayHide(n, promote.Resource)) is { } hidden
                ? $"it may be promoted on {hidden.Name}" : null;
    }

    private string? OnMigrate(PlannedAction half)
    {
        var (from, to) = half.Kind == ActionKind.MigrateTo ? (half.Node, half.Peer) : (half.Peer, half.Node);
        var source = _world.At((from, half.Resource));
        return !CanRun(to) ? "the destination may not run anything"
            : !Fits(to, Bare(half.Resource)) ? "the destination has no room for it"
            : !Runs(from, half.Resource) ? $"it does not run on {from}"
            : half.Kind == ActionKind.MigrateFrom && source.MigratedTo != to ? $"it has not left {from}" : null;
    }

    private string? OnFence(PlannedAction fence) => !MayAct ? "there is no quorum"
        : !_world.Fencing ? "fencing is off"
        : _world.Nodes[fence.Node].Maintenance || _world.Cluster.Maintenance ? "maintenance forbids it" : null;

    // Who has failures ignored wants it to be treated as if it had not failed.
    private bool Runs(string node, string resource)
    {
        var seen = _world.At((node, resource));
        var failed = seen.LastFailure?.Operation ?? Operation.Monitor;
        return seen.State == ObservedState.Started || (seen.State == ObservedState.Failed
            && _world.Declared[Bare(resource)].Resource.Operations.Any(o => o.OnFail == OnFail.Ignore
                && o.Operation == failed));
    }

    // What is left of it there is nothing but the remainder of a live migration.
    private bool HasLeft(string node, string resource) =>
        _world.At((node, resource)).MigratedTo is { } to && _world.IsActive((to, resource));

    private bool CanRun(string node) => _world.Nodes[node] is
    { Condition: NodeCondition.Online, Standby: false, Maintenance: false, Witness: false };

    private bool Ran(PlannedAction start) =>
        _plan.Actions.Any(a => a.Kind == ActionKind.Stop && a.Resource == start.Resource);

    private bool Fits(string node, string resource) => Needs(resource).All(need => need.Value + _world.Seen
        .Where(s => s.Key.Node == node && Bare(s.Key.Resource) != resource && _world.IsActive(s.Key))
        .Sum(s => Needs(Bare(s.Key.Resource)).GetValueOrDefault(need.Key))
        <= _world.Nodes[node].Capacity.GetValueOrDefault(need.Key));

    private Dictionary<string, int> Needs(string resource) =>
        _world.Declared.GetValueOrDefault(resource)?.Resource?.Utilization.ToDictionary() ?? [];

    // Not fenced, and nobody has looked: even what was never seen there may run there. What is known to run on a node
    // that answers, and is stopped there first, is not looked for elsewhere.
    private bool MayHide(NodeObservation node, string resource) => !node.Witness && node.Condition switch
    {
        NodeCondition.Online or NodeCondition.Joining => IsUnprobed(node, resource),
        NodeCondition.Unclean => !RanElsewhere(resource) && IsUnprobed(node, resource),
        NodeCondition.Unknown => !RanElsewhere(resource) && _world.Fencing,
        _ => false,
    };

    private bool RanElsewhere(string resource) =>
        _plan.Actions.Any(a => a.Kind == ActionKind.Stop && a.Resource == resource);

    private bool IsUnprobed(NodeObservation node, string resource) =>
        _world.At((node.Name, resource)).State == ObservedState.Unknown;

    // What the plan leaves alone is where it is, whatever constraints say.
    private bool IsFree(string resource) => !_leftAlone.Contains(resource);

    private IEnumerable<string> Running(string resource) => _world.NamesOf(resource).SelectMany(_world.NodesRunning);

    private IEnumerable<string> Well(string resource) =>
        _world.NamesOf(resource).SelectMany(name => _world.NodesRunning(name)
            .Where(node => _world.At((node, name)).State is not (ObservedState.Failed or ObservedState.StopFailed)
                || Runs(node, name)));

    private IEnumerable<string> Promoted(string resource) =>
        _world.NamesOf(resource).SelectMany(name => _world.NodesRunning(name)
            .Where(node => _world.At((node, name)) is { State: ObservedState.Promoted } or { MayBePromoted: true }));

    private bool IsLast(PlannedAction stop, bool onNode) => _world.NamesOf(Bare(stop.Resource)).All(name => _world
        .NodesRunning(name).All(n => (n, name) == (stop.Node, stop.Resource) || (onNode && n != stop.Node)));

    private static string Bare(string instance) => instance.Split(':')[0];

    private IEnumerable<(string, string, bool, bool)> PairsOf(OrderSpec order) =>
        Members(order.Then)
            .Select(then => (Last(order.First), then, order.Symmetrical, IsNodeByNode(Last(order.First), then)));

    private string[] Members(string name) => Meant(name) is { } group ? [.. group.Members] : [name];

    private string Last(string name) => Meant(name) is { } group ? group.Members[^1] : name;

    // A constraint on a member of a cloned group is one on the clone.
    private GroupSpec? Meant(string name) =>
        _world.Declared[name].Group ?? (_world.GroupOf(name)?.Group is { Clone_: not null } cloned ? cloned : null);
}
