using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions.Notifications;

/// <summary>
/// One change of a clone, such as a switchover. The leader plans again after each step, but agents expect every
/// notification to describe the whole change, so this remembers the steps that are done (ADR 0053). Pure.
/// </summary>
/// <param name="Resource">The cloned resource.</param>
/// <param name="Seen">The store that <paramref name="Planned"/> was planned from.</param>
/// <param name="Done">The steps that have taken effect.</param>
/// <param name="Planned">The steps that the last plan had.</param>
internal sealed record CloneChange(
    string Resource, ClusterSnapshot Seen, IReadOnlyList<ActionKey> Done, IReadOnlyList<ActionKey> Planned)
{
    /// <summary>The actions that instances are notified of, in the order in which a change takes them.</summary>
    public static readonly ActionKind[] Phases =
        [ActionKind.Demote, ActionKind.Stop, ActionKind.Start, ActionKind.Promote];

    /// <summary>The part of <see cref="Done"/> that has just happened without an action, as by a power cut.</summary>
    public IReadOnlyList<ActionKey> Losses { get; private init; } = [];

    /// <summary>Returns this change with a new plan, or a new one if this has ended or is being undone.</summary>
    public CloneChange Replanned(ClusterSnapshot now, IReadOnlyList<ActionKey> planned)
    {
        List<ActionKey> losses = [.. LostSinceSeen(now).Except(Done)];
        List<ActionKey> next = [.. losses, .. planned];
        var continues = Planned.Except(Done).Any() && !Done.Any(done => next.Exists(step => Undoes(step, done)));
        return new CloneChange(Resource, now, continues ? [.. Done, .. losses] : losses, planned) { Losses = losses };
    }

    /// <summary>Returns this change after some of its steps were tried.</summary>
    public CloneChange After(IEnumerable<ActionKey> steps, ClusterSnapshot now)
    {
        var roles = CloneInstanceLists.Roles(now, Resource);
        var effective = steps.Where(step => HasTakenEffect(step, roles.GetValueOrDefault(At(step)), now));
        return this with { Done = [.. Done.Union(effective)] };
    }

    /// <summary>The instances before the change, and all of its steps, as agents read them.</summary>
    public Dictionary<string, string> Lists()
    {
        var roles = CloneInstanceLists.Roles(Seen, Resource);
        foreach (var step in Done.OrderByDescending(PhaseOf))
        {
            roles[At(step)] = step.Kind switch
            {
                ActionKind.Demote => CloneRole.Promoted,
                ActionKind.Start => CloneRole.Inactive,
                _ => CloneRole.Unpromoted,
            };
        }

        var steps = Done.Union(Planned).ToLookup(step => ActionKey.NameOf(step.Kind), At);
        return CloneInstanceLists.Of(Seen, roles, steps);
    }

    private IEnumerable<ActionKey> LostSinceSeen(ClusterSnapshot now)
    {
        var roles = CloneInstanceLists.Roles(now, Resource);
        foreach (var (at, was) in CloneInstanceLists.Roles(Seen, Resource))
        {
            var role = roles.GetValueOrDefault(at);
            var isLeftAlone = roles.ContainsKey(at) && !now.IsManagedOn(at.Resource, at.Node);
            if (was == CloneRole.Promoted && role != was && !isLeftAlone)
            {
                yield return new ActionKey(ActionKind.Demote, at.Node, at.Resource);
            }

            if (was != CloneRole.Inactive && role == CloneRole.Inactive && !isLeftAlone)
            {
                yield return new ActionKey(ActionKind.Stop, at.Node, at.Resource);
            }
        }
    }

    private static bool HasTakenEffect(ActionKey step, CloneRole role, ClusterSnapshot now) => step.Kind switch
    {
        // A demotion that has failed is not repeated: the stop takes the role away.
        ActionKind.Demote => role != CloneRole.Promoted || now.Resources[At(step)].State == RecordedState.Failed,
        ActionKind.Stop => role == CloneRole.Inactive,
        ActionKind.Start => role != CloneRole.Inactive,
        _ => role == CloneRole.Promoted,
    };

    /// <summary>After a promotion, the lists of this change would name the wrong primary to any instance.</summary>
    private static bool Undoes(ActionKey step, ActionKey done) =>
        PhaseOf(step) < PhaseOf(done) && (At(step) == At(done) || done.Kind == ActionKind.Promote);

    private static int PhaseOf(ActionKey step) => Array.IndexOf(Phases, step.Kind);

    private static ResourceOnNode At(ActionKey step) => new(step.Node, step.Resource);
}
