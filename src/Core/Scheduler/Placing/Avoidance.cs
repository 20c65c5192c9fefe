using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// Lowers the score of nodes that are a bad place to move to. It bans no node, and drives nothing away: a node is not
/// avoided by what runs there, is asked to move there, or must be with something that does. The exception is a
/// resource that is of no use where it runs, while another node has nothing against it.
/// </summary>
internal sealed class Avoidance
{
    /// <summary>Outweighs the preferences that people declare, but not INFINITY.</summary>
    public const int Penalty = -Scores.Infinity / 10;

    private readonly ClusterState _state;
    private readonly NodeSet _doubted;
    private readonly DisjointSets _together;
    private readonly NodeSet[] _settled;

    public Avoidance(ClusterState state)
    {
        _state = state;
        _doubted = state.Where(node => node.Seen.Avoided.Count > 0);
        _settled = new NodeSet[_doubted.Any ? state.Resources.Count : 0];
        _together = new DisjointSets(_settled.Length);
        if (_doubted.Any)
        {
            Settle();
        }
    }

    /// <summary>Returns why a resource, or the role of a clone, avoids a node; null where it does not.</summary>
    public string? Why(Instance instance, int node)
    {
        var avoided = _state.Nodes[node].Seen.Avoided;
        var name = instance.Declared.Name;
        if (WhyUseless(name, node) is { } why)
        {
            return why;
        }

        return _doubted.Has(node) && !_settled[_together.Find(instance.Resource.Index)].Has(node)
            ? avoided.GetValueOrDefault(name) ?? avoided.GetValueOrDefault("")
            : null;
    }

    /// <summary>Returns why a resource, or one that must be with it, avoids any of some nodes; or null.</summary>
    public Reason? Against(Resource resource, NodeSet nodes) => (
        from node in _state.Nodes
        where (nodes & _doubted).Has(node.Index)
        from other in _state.Resources
        where _together.Find(other.Index) == _together.Find(resource.Index)
        from instance in other.Instances
        let why = Why(instance, node.Index)
        where why is not null
        select new Reason(ReasonKind.Unfit, Node: node.Name) { Text = $"{node.Name} {why}" }).FirstOrDefault();

    public int[] Lower(Instance instance, int[] scores) => _doubted.IsEmpty
        ? scores
        : [.. scores.Select((score, node) =>
            Why(instance, node) is null || score >= Scores.Infinity ? score : score + Penalty)];

    /// <summary>An agent's preference for its primary does not count where its address is of no use.</summary>
    public int[] LowerRole(Instance instance, int[] scores) => _doubted.IsEmpty
        ? scores
        : [.. Lower(instance, scores).Select((score, node) =>
            score < 2 * Scores.Infinity && HasUselessFollower(instance, node) ? Math.Min(score, Penalty) : score)];

    private bool HasUselessFollower(Instance instance, int node) => instance.Declared.Followers.Any(link =>
        link is { IsTogether: true, LeaderIsRole: true, Follower.Disabled: null }
        && WhyUseless(link.Follower.Name, node) is not null);

    private string? WhyUseless(string resource, int node) =>
        _doubted.Has(node)
        && _state.Nodes[node].Seen.Avoided.TryGetValue(NodeObservation.EvenIfRunning(resource), out var why)
        && _state.Usable.Meets(_state.Where(other => !other.Seen.Avoided.ContainsKey(resource)))
            ? why
            : null;

    private void Settle()
    {
        foreach (var link in _state.Resources.SelectMany(resource => resource.Declared.Colocations))
        {
            if (link.IsTogether && (link.Leader.Clone is null || link.LeaderIsRole))
            {
                _together.Join(link.Follower.Index, link.Leader.Index);
            }
        }

        foreach (var instance in _state.Instances)
        {
            _settled[_together.Find(instance.Resource.Index)] |=
                instance.Declared.Clone is null ? instance.StickyOn : instance.Promoted;
        }

        foreach (var move in _state.Input.Moves)
        {
            // In a pair, "away" names the other host.
            var others = _state.Where(node => !node.Seen.Witness && node.Name != move.AwayFrom);
            var named = move.To is null && others.Count == 1
                ? others
                : NodeSet.Of(_state.NodeNamed(move.To)?.Index ?? -1);
            foreach (var member in _state.Input.Configuration.MembersOf(move.Resource))
            {
                _settled[_together.Find(member.Index)] |= named;
            }
        }
    }
}
