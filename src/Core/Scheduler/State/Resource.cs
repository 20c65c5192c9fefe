using Microkernel.Scheduling.Configuration;

namespace Microkernel.Scheduling.State;

/// <summary>A resource with its instances, and its clone limits for the current number of nodes.</summary>
internal sealed class Resource
{
    /// <param name="declared">What is declared.</param>
    /// <param name="index">Its position in <see cref="ClusterState.Resources"/>.</param>
    /// <param name="members">How many nodes are no witnesses.</param>
    /// <param name="instances">All instances so far; its own are added.</param>
    public Resource(DeclaredResource declared, int index, int members, List<Instance> instances)
    {
        Declared = declared;
        Index = index;
        var clone = declared.Clone;
        Max = clone is null ? 1 : clone.HasMax ? (int)clone.Max : members;
        NodeMax = clone is { HasNodeMax: true } ? (int)clone.NodeMax : 1;
        PromotedMax = clone?.Promotable is not { } roles ? 0 : roles.HasMax ? (int)roles.Max : 1;
        PromotedNodeMax = clone?.Promotable is { HasNodeMax: true } configured ? (int)configured.NodeMax : 1;
        Instances = new Instance[IsUnique ? Max : 1];
        for (var i = 0; i < Instances.Length; i++)
        {
            Instances[i] = new Instance(this, IsUnique ? $"{Name}:{i}" : Name, i, instances.Count);
            instances.Add(Instances[i]);
        }
    }

    public DeclaredResource Declared { get; }

    public int Index { get; }

    public string Name => Declared.Name;

    public bool IsOrphan => Declared.Index < 0;

    public bool IsUnique => Declared.Clone is { GloballyUnique: true };

    /// <summary>
    /// Gets whether it is a clone whose instances nodes do not tell apart; one <see cref="Instance"/> stands for all.
    /// </summary>
    public bool IsAnonymous => Declared.Clone is { GloballyUnique: false };

    public int Max { get; }

    public int NodeMax { get; }

    public int PromotedMax { get; }

    public int PromotedNodeMax { get; }

    public Instance[] Instances { get; }

    /// <summary>
    /// Returns by how many copies <see cref="PromotedMax"/> is raised, so that no healthy copy is demoted to make up
    /// for a pinned one that has failed and may be promoted. Nothing is promoted meanwhile.
    /// </summary>
    public int ToleratedPromotions()
    {
        var promoted = Instances.Sum(one => (one.PinnedPromoted | one.SteadyPromoted).Count);
        return promoted <= PromotedMax
            ? 0
            : Instances.Sum(one => (one.PinnedPromoted & one.FailedOn).Count);
    }
}
