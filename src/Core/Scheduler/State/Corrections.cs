namespace Microkernel.Scheduling.State;

/// <summary>The assumptions of earlier placements that their transitions contradicted. Immutable.</summary>
/// <param name="Instances">
/// For each of <see cref="ClusterState.Instances"/>, its correction and its <see cref="Instance.Supporting"/> so far.
/// It is empty if no instance is corrected.
/// </param>
/// <param name="PinnedClones">The clones whose last instance is pinned, because no replacement starts.</param>
/// <param name="Replacements">The clones that were unpinned again, with the nodes of their replacements.</param>
internal sealed record Corrections(
    IReadOnlyList<(InstanceCorrection Correction, NodeSet Supporting)> Instances,
    IReadOnlySet<string> PinnedClones,
    IReadOnlyDictionary<string, NodeSet> Replacements)
{
    public static Corrections None { get; } = new([], new HashSet<string>(), new Dictionary<string, NodeSet>());

    /// <summary>
    /// Returns how many rounds a plan can take. Each round but the last corrects an instance or a clone. The correction
    /// of an instance only grows, and has one flag and three sets of nodes. A clone is at most pinned, unpinned and
    /// pinned again, and only then do the corrections of the instances start over.
    /// </summary>
    public static long RoundsMax(ClusterState state)
    {
        var instanceCorrections = state.Instances.Count * (1 + (3L * state.Nodes.Length));
        var cloneCorrections = 3L * state.Resources.Count(resource => resource.IsAnonymous);
        return (instanceCorrections + 1) * (cloneCorrections + 1);
    }

    /// <summary>Completes a state that is being read.</summary>
    public void ApplyTo(ClusterState state)
    {
        for (var i = 0; i < Instances.Count; i++)
        {
            state.Instances[i].Correction = Instances[i].Correction;
            state.Instances[i].Supporting = Instances[i].Supporting;
        }

        foreach (var (clone, nodes) in Replacements)
        {
            state.InstancesOf(clone).Single().StickyOn |= nodes;
        }
    }
}

/// <summary>What a placement must not assume about an instance.</summary>
/// <param name="CannotMigrate">Whether it cannot migrate live, although it is allowed to.</param>
/// <param name="WouldRestartOn">Where it would be restarted, so that it is placed as if it had to start.</param>
/// <param name="WouldDemoteOn">The same for its promoted role.</param>
/// <param name="Leaves">The nodes that it leaves, where its stickiness therefore keeps no other resource.</param>
internal readonly record struct InstanceCorrection(
    bool CannotMigrate, NodeSet WouldRestartOn, NodeSet WouldDemoteOn, NodeSet Leaves);
