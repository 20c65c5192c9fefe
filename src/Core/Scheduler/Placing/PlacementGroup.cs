using Microkernel.Scheduling.Placing.Search;

namespace Microkernel.Scheduling.Placing;

/// <summary>Resources that move as one: a group or a clone, with all that must be colocated with it.</summary>
internal sealed class PlacementGroup(int block)
{
    /// <summary>Gets the number that it shares with all placement groups that constraints connect it to.</summary>
    public int Block => block;

    public List<ChoiceSet> ChoiceSets { get; } = [];

    /// <summary>Gets the choices that are not pinned.</summary>
    public List<Choice> Choices { get; } = [];

    public List<Goal> Goals { get; } = [];

    /// <summary>Gets or sets the best urgency of its choice sets.</summary>
    public long Urgency { get; set; }

    /// <summary>Gets whether each choice has the best node that it may have, so that no search is needed.</summary>
    public bool IsOptimal => Choices.TrueForAll(choice => choice.Allowed.IsEmpty
        || (choice.Best >= 0 && choice.ValueOn(choice.Best) == choice.UpperBoundOf(choice.Allowed, false)
            && !choice.Rules.Exists(rule => rule is Preference { Counts: true })));
}
