using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Scheduling.Configuration;

/// <summary>An ordering of two resources, from a constraint or a group.</summary>
/// <param name="Firsts">What goes first; of several one is enough.</param>
/// <param name="FirstAction">What it does: start, stop, promote or demote.</param>
/// <param name="Then">What goes after.</param>
/// <param name="ThenAction">What that does.</param>
/// <param name="Kind">How strict it is.</param>
/// <param name="Source">Where it is declared, as "order disk-then-db".</param>
internal sealed record Ordering(
    IReadOnlyList<DeclaredResource> Firsts, ActionKind FirstAction, DeclaredResource Then, ActionKind ThenAction,
    OrderKind Kind, string Source)
{
    /// <summary>
    /// Gets whether stops and demotions go the other way round; only of orders that are <see cref="IsActivation"/>.
    /// </summary>
    public bool IsSymmetrical { get; init; }

    /// <summary>Gets how many instances of what goes first are enough; 0: all that can run, and at least one.</summary>
    public int Enough { get; init; }

    /// <summary>Gets whether both actions are starts or promotions. Only then does one resource need the other; any
    /// other order puts actions in sequence and causes none.</summary>
    public bool IsActivation => Kind != OrderKind.Serialize
        && FirstAction is ActionKind.Start or ActionKind.Promote
        && ThenAction is ActionKind.Start or ActionKind.Promote;

    /// <summary>Gets whether <see cref="Then"/> cannot begin without what goes first.</summary>
    public bool IsNeed => IsActivation && Kind == OrderKind.Mandatory;

    /// <summary>Gets whether <see cref="Then"/> cannot continue without it either.</summary>
    public bool IsDependency => IsNeed && IsSymmetrical;

    public bool FirstIsRole => FirstAction is ActionKind.Promote or ActionKind.Demote;

    public bool ThenIsRole => ThenAction is ActionKind.Promote or ActionKind.Demote;

    /// <summary>Gets whether it holds between the instances of each node, and not across nodes.</summary>
    public bool IsPerNode => Enough == 0 && Firsts[0].Clone is not null && Then.Clone is { } clone
        && (Firsts[0].TopLevel == Then.TopLevel ? !clone.GloballyUnique : !clone.HasInterleave || clone.Interleave);

    /// <summary>Gets whether the instance on its own node is the one that <see cref="Then"/> uses.</summary>
    public bool IsLocal => IsPerNode || (Firsts is [{ Clone: not null } first] && Then.Colocations.Any(c =>
        c is { IsTogether: true, Attribute: "" } && c.Leader.TopLevel == first.TopLevel
        && c.Leader.TopLevel != Then.TopLevel
        && (c.FollowerRole != Role.Promoted || ThenIsRole) && (c.LeaderRole == Role.Promoted || !FirstIsRole)));
}
