using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>
/// The state of a search: the nodes still possible for each choice, and the capacity left on each node. Between two
/// searches every choice is fixed at its best.
/// </summary>
internal sealed class SearchState(ClusterState state)
{
    /// <summary>With more open choices than this, capacity is checked only when a choice is placed.</summary>
    private const int LookAheadMax = 64;

    private readonly long[][] _room = [.. state.Nodes.Select(node =>
        Enumerable.Range(0, state.Capacities.Length)
            .Select(capacity => state.CapacityOf(node.Index, capacity)).ToArray())];

    private readonly int[] _load = new int[state.Nodes.Length];
    private readonly Stack<(Choice Choice, NodeSet Domain, bool IsOptional)> _trail = new();
    private readonly Queue<PlacementRule> _queue = new();
    private List<Choice> _open = [];
    private NodeSet _filled;

    /// <summary>Gets the sum of the highest values that are still possible.</summary>
    public long UpperBound { get; private set; }

    /// <summary>Gets or sets how much work was done; it takes the place of time.</summary>
    public long Steps { get; set; }

    /// <summary>Gets what <see cref="Undo"/> comes back to.</summary>
    public int Mark => _trail.Count;

    public int LoadOf(int node) => _load[node];

    public long RoomOn(int node, int capacity) => _room[node][capacity];

    /// <summary>Makes a node, or -1, the best of a choice, outside of a search.</summary>
    public void Place(Choice choice, int node)
    {
        choice.Best = node;
        Set(choice, NodeSet.Of(node), node < 0);
    }

    /// <summary>Places a choice that depends on nothing on its best node.</summary>
    public void PlaceAlone(Choice choice)
    {
        Place(choice, -1);
        Place(choice, BestOf(choice, choice.Allowed));
    }

    /// <summary>Begins a search in which some choices are open; their best placement stays possible.</summary>
    public void Open(List<Choice> choices, bool onlyCurrentNodes)
    {
        _open = choices;
        foreach (var choice in choices)
        {
            Set(choice, onlyCurrentNodes ? choice.Allowed & choice.StickyOn : choice.Allowed, true);
        }

        foreach (var choice in choices)
        {
            Wake(choice);
            KeepToRoom(choice, NodeSet.All);
        }

        if (!Propagate())
        {
            throw new InvalidOperationException($"The placement of {choices[0].Instance.Name} breaks a rule.");
        }
    }

    public void Close()
    {
        _trail.Clear();
        foreach (var choice in _open)
        {
            Place(choice, choice.Best);
            choice.Set.Count?.Reset();
        }
    }

    /// <summary>Narrows the domain of a choice. Returns false if it would become empty.</summary>
    public bool Narrow(Choice choice, NodeSet nodes, bool isOptional)
    {
        nodes &= choice.Domain;
        isOptional = isOptional && choice.IsOptional;
        if (nodes == choice.Domain && isOptional == choice.IsOptional)
        {
            return true;
        }

        if (nodes.IsEmpty && !isOptional)
        {
            return false;
        }

        if (choice.Needs is not null && !isOptional && nodes.Count == 1)
        {
            if (Lack(choice.Needs, nodes.First) >= 0)
            {
                return false;
            }

            _filled |= nodes;
        }

        _trail.Push((choice, choice.Domain, choice.IsOptional));
        Set(choice, nodes, isOptional);
        Wake(choice);
        return true;
    }

    public void Wake(PlacementRule rule)
    {
        if (!rule.IsQueued)
        {
            _queue.Enqueue(rule);
        }

        rule.IsQueued = true;
    }

    /// <summary>
    /// Enforces rules until none changes anything, and returns false if one is violated. It ends because domains only
    /// shrink.
    /// </summary>
    public bool Propagate()
    {
        while (true)
        {
            while (_queue.TryDequeue(out var rule))
            {
                rule.IsQueued = false;
                Steps += rule.Choices.Length;
                if (!rule.Enforce(this))
                {
                    return false;
                }
            }

            var filled = _filled;
            _filled = NodeSet.None;
            if (filled.IsEmpty || _open.Count > LookAheadMax)
            {
                return true;
            }

            Steps += _open.Count / 4;
            foreach (var choice in _open)
            {
                if (!KeepToRoom(choice, filled))
                {
                    return false;
                }
            }
        }
    }

    public void Undo(int mark)
    {
        while (_queue.TryDequeue(out var rule))
        {
            rule.IsQueued = false;
        }

        _filled = NodeSet.None;
        while (_trail.Count > mark)
        {
            var (choice, domain, isOptional) = _trail.Pop();
            Set(choice, domain, isOptional);
        }
    }

    /// <summary>Returns the first capacity that a node has too little of for some needs; -1 where they fit.</summary>
    public int Lack(int[] needs, int node)
    {
        for (var i = 0; i < needs.Length; i++)
        {
            if (needs[i] > 0 && needs[i] > _room[node][i])
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>Returns the node with the highest value for a choice. The placement strategy breaks ties.</summary>
    public int BestOf(Choice choice, NodeSet nodes)
    {
        var best = nodes.First;
        foreach (var node in nodes - NodeSet.Of(best))
        {
            var order = choice.ValueOn(best).CompareTo(choice.ValueOn(node));
            if (order == 0 && choice.Instance.Resource.IsUnique)
            {
                order = SiblingsOn(choice, node).CompareTo(SiblingsOn(choice, best));
            }

            if ((order == 0 ? CompareLoads(node, best) : order) < 0)
            {
                best = node;
            }
        }

        return best;
    }

    /// <summary>Returns less than 0 where the first node is to be given the next resource.</summary>
    public int CompareLoads(int a, int b)
    {
        var order = 0;
        if (state.Cluster.PlacementStrategy == PlacementStrategy.Minimal)
        {
            return _load[b].CompareTo(_load[a]);
        }

        if (state.Cluster.PlacementStrategy == PlacementStrategy.Balanced)
        {
            for (var i = 0; i < _room[a].Length; i++)
            {
                order += _room[b][i].CompareTo(_room[a][i]);
            }
        }

        return order != 0 ? order : _load[a].CompareTo(_load[b]);
    }

    private static int SiblingsOn(Choice choice, int node) => choice.Set.Choices.Count(sibling => sibling.Node == node);

    private void Wake(Choice choice)
    {
        foreach (var rule in choice.Rules)
        {
            Wake(rule);
        }
    }

    private bool KeepToRoom(Choice choice, NodeSet among)
    {
        if (choice.Needs is null || choice.IsFixed)
        {
            return true;
        }

        var full = NodeSet.None;
        foreach (var node in choice.Domain & among)
        {
            if (Lack(choice.Needs, node) >= 0)
            {
                full |= NodeSet.Of(node);
            }
        }

        return Narrow(choice, NodeSet.All - full, true);
    }

    private void Set(Choice choice, NodeSet domain, bool isOptional)
    {
        Steps++;
        Occupy(choice, -1);
        choice.Domain = domain;
        choice.IsOptional = isOptional;
        Occupy(choice, 1);
        UpperBound -= choice.UpperBound;
        choice.UpperBound = choice.UpperBoundOf(domain, isOptional);
        UpperBound += choice.UpperBound;
    }

    private void Occupy(Choice choice, int sign)
    {
        var node = choice.Node;
        if (choice.IsRole || node < 0)
        {
            return;
        }

        _load[node] += sign;
        for (var i = 0; choice.Needs is { } needs && i < needs.Length; i++)
        {
            _room[node][i] -= sign * (long)needs[i];
        }
    }
}
