using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Finds the assumptions of a placement that the transition to it contradicts.</summary>
internal static class CorrectionFinder
{
    /// <summary>Returns the corrections for another round; null if the placement needs no further ones.</summary>
    public static Corrections? Find(Corrections known, TargetPlacement target, Transition transition)
    {
        if (Array.TrueForAll(transition.Changes, change => Of(change) == change.Instance.Correction))
        {
            Invariant.Holds(transition.CannotMigrate.Count == 0, "no live migration is part of a cycle");
            return OfClones(known, target, transition);
        }

        return known with
        {
            Instances = Array.ConvertAll(transition.Changes, change => (Of(change), change.Instance.Supporting)),
        };

        InstanceCorrection Of(InstanceChange change) =>
            change.Copies.Count == 0 ? change.Instance.Correction : OfInstance(change, target, transition);
    }

    /// <summary>
    /// A placement assumes that a resource stays where its stickiness keeps another, that it migrates live if it may,
    /// and that it is not restarted where it could not start.
    /// </summary>
    private static InstanceCorrection OfInstance(InstanceChange change, TargetPlacement target, Transition transition)
    {
        var instance = change.Instance;
        var known = instance.Correction;
        var cannotMigrate = change.IsLive
            ? transition.CannotMigrate.Contains(instance)
            : instance is { StartWaits: not null, CanMigrate: true } && change.Starts.Any;
        var restarted = change.Stops & change.Starts & instance.Steady;
        var demoted = change.Demotes & change.Promotes & instance.SteadyPromoted;
        var cannotResume = !change.IsLive && CannotRestartOn(instance, target.Model).Meets(restarted | demoted);
        return new InstanceCorrection(
            known.CannotMigrate || cannotMigrate,
            known.WouldRestartOn | (cannotResume ? restarted : NodeSet.None),
            known.WouldDemoteOn | (cannotResume ? demoted : NodeSet.None),
            known.Leaves | (instance.Supporting - change.Target));
    }

    private static NodeSet CannotRestartOn(Instance instance, PlacementModel model)
    {
        if (instance.MayRunUnseen is not null
            || instance.Declared.Orderings.Any(ordering => ordering is { IsNeed: true, IsSymmetrical: false }))
        {
            return NodeSet.All;
        }

        var nodes = model.CandidatesOf(instance, false).CannotRestartOn;
        return instance.Declared.IsPromotable ? nodes | model.CandidatesOf(instance, true).CannotRestartOn : nodes;
    }

    /// <summary>
    /// Pins the last instance of a clone for which no replacement starts. If one starts only because of that, the
    /// instance is unpinned, once, and the clone becomes sticky on the node of the replacement.
    /// </summary>
    private static Corrections? OfClones(Corrections known, TargetPlacement target, Transition transition)
    {
        if (transition.Unreplaced.Count > 0)
        {
            var pinned = known.PinnedClones.Concat(transition.Unreplaced.Select(clone => clone.Name)).ToHashSet();
            Invariant.Holds(pinned.Count > known.PinnedClones.Count, "a pinned instance waits for no replacement");
            return new Corrections([], pinned, known.Replacements);
        }

        foreach (var clone in target.State.Instances.Where(instance => known.PinnedClones.Contains(instance.Name)))
        {
            var starts = target.NodesOf(clone, false) - clone.Active;
            if (starts.Any && !known.Replacements.ContainsKey(clone.Name))
            {
                var replacements = new Dictionary<string, NodeSet>(known.Replacements) { [clone.Name] = starts };
                return new Corrections([], known.PinnedClones.Except([clone.Name]).ToHashSet(), replacements);
            }
        }

        return null;
    }
}
