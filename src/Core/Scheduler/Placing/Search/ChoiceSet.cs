using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>
/// The choices that a constraint refers to by one name: the nodes on which a resource runs, or has a role.
/// </summary>
internal sealed class ChoiceSet
{
    /// <summary>Creates the set that decides where a resource runs, or where it is promoted.</summary>
    public ChoiceSet(Resource resource, bool isRole)
    {
        Resource = resource;
        Root = this;
        Choices = [];
        Position = (2 * resource.Index) + (isRole ? 1 : 0);
        Max = isRole ? resource.PromotedMax : resource.Max;
        NodeMax = isRole ? resource.PromotedNodeMax : resource.NodeMax;
    }

    /// <summary>Creates a view of choices that belong to other sets.</summary>
    public ChoiceSet(ChoiceSet root, List<Choice> choices, ChoiceSet? except = null)
    {
        Resource = root.Resource;
        Root = root;
        Choices = choices;
        Except = except;
        Max = root.Max;
    }

    public Resource Resource { get; }

    public ChoiceSet Root { get; }

    public List<Choice> Choices { get; }

    /// <summary>Gets the set whose nodes are excluded: the promoted ones, in a view of the unpromoted role.</summary>
    public ChoiceSet? Except { get; }

    /// <summary>Gets the tie-breaker: leaders come before their followers, and then names decide.</summary>
    public int Position { get; }

    public int Max { get; set; }

    public int NodeMax { get; }

    /// <summary>Gets or sets the rule that counts its choices; null if it has only one.</summary>
    public CountRule? Count { get; set; }

    /// <summary>Gets or sets the best rank of its goals and of those that depend on it.</summary>
    public long Urgency { get; set; }

    /// <summary>Gets the nodes on which it may be at this point of the search.</summary>
    public NodeSet Possible
    {
        get
        {
            var nodes = NodeSet.None;
            foreach (var choice in Choices)
            {
                nodes |= choice.Domain;
            }

            return Except is null ? nodes : nodes - Except.Certain;
        }
    }

    /// <summary>Gets the nodes on which it is at this point of the search.</summary>
    public NodeSet Certain
    {
        get
        {
            var nodes = NodeSet.None;
            foreach (var choice in Choices)
            {
                nodes |= NodeSet.Of(choice.Node);
            }

            return Except is null ? nodes : nodes - Except.Possible;
        }
    }

    /// <summary>Gets its nodes in the best placement.</summary>
    public NodeSet Placed
    {
        get
        {
            var nodes = NodeSet.None;
            foreach (var choice in Choices)
            {
                nodes |= NodeSet.Of(choice.Best);
            }

            return Except is null ? nodes : nodes - Except.Placed;
        }
    }

    public int PlacedCount => Choices.Count(choice => choice.Best >= 0);

    public NodeSet Pinned =>
        Choices.Aggregate(NodeSet.None, (nodes, choice) => choice.IsPinned ? nodes | choice.Allowed : nodes);

    /// <summary>Returns the view of the choices of one instance.</summary>
    public ChoiceSet PartOf(Instance instance) => new(this, Choices.FindAll(choice => choice.Instance == instance));

    /// <summary>Keeps it off some nodes; false where that cannot be.</summary>
    public bool Forbid(SearchState search, NodeSet nodes)
    {
        var rest = NodeSet.All - (Except is null ? nodes : nodes - Except.Possible);
        foreach (var choice in Choices)
        {
            if (!search.Narrow(choice, rest, true))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Requires it to be on one of some nodes, narrowing a choice if only one can be. Returns false if none can.
    /// </summary>
    public bool Require(SearchState search, NodeSet nodes)
    {
        if (Except is not null)
        {
            nodes -= Except.Certain;
        }

        Choice? only = null;
        foreach (var choice in Choices)
        {
            if (!choice.Domain.Meets(nodes))
            {
                continue;
            }

            if (only is not null)
            {
                return true;
            }

            only = choice;
        }

        return only is not null && search.Narrow(only, nodes, false)
            && (Except is null || only.Node < 0 || Except.Forbid(search, only.Domain));
    }
}
