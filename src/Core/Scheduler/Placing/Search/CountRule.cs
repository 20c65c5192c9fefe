using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>
/// Limits how many choices of a clone are placed, in all and on each node. Unmanaged or blocked instances may exceed
/// it.
/// </summary>
internal sealed class CountRule : PlacementRule
{
    private readonly int _max;

    public CountRule(ChoiceSet choiceSet)
        : base(choiceSet, choiceSet)
    {
        _max = Math.Max(choiceSet.Max, choiceSet.Choices.Count(choice => choice.IsPinned));
        Reset();
    }

    /// <summary>Gets or sets the lower bound of the count in the current search.</summary>
    public int Least { get; set; }

    /// <summary>Gets or sets the upper bound of the count in the current search.</summary>
    public int Most { get; set; }

    public void Reset()
    {
        Least = 0;
        Most = _max;
    }

    public override bool Enforce(SearchState search)
    {
        var room = int.MaxValue;
        if (Leader.Resource.IsUnique && !EnforceNodeMax(search, out room))
        {
            return false;
        }

        var must = 0;
        var may = 0;
        foreach (var choice in Choices)
        {
            must += choice.IsOptional ? 0 : 1;
            may += choice.Domain.Any ? 1 : 0;
        }

        if (must > Math.Min(Most, room) || Math.Min(may, room) < Least)
        {
            return false;
        }

        if (must < Most && may > Least)
        {
            return true;
        }

        foreach (var choice in Choices)
        {
            if (choice.IsOptional && choice.Domain.Any
                && !search.Narrow(choice, must == Most ? NodeSet.None : NodeSet.All, must == Most))
            {
                return false;
            }
        }

        return true;
    }

    private bool EnforceNodeMax(SearchState search, out int room)
    {
        Span<int> placed = stackalloc int[NodeSet.Limit];
        room = 0;
        foreach (var choice in Choices)
        {
            if (choice.Node >= 0)
            {
                placed[choice.Node]++;
            }
        }

        var full = NodeSet.None;
        foreach (var node in Leader.Possible)
        {
            room += Math.Max(placed[node], Leader.NodeMax);
            if (placed[node] >= Leader.NodeMax)
            {
                full |= NodeSet.Of(node);
            }
        }

        foreach (var choice in Choices)
        {
            if (choice.Node < 0
                ? !search.Narrow(choice, NodeSet.All - full, true)
                : !choice.IsPinned && placed[choice.Node] > Leader.NodeMax)
            {
                return false;
            }
        }

        return true;
    }
}
