using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>What <see cref="AwaitedStorage"/> asks of a status.</summary>
public static class StorageTargets
{
    /// <summary>Returns all resources of a goal.</summary>
    public static IEnumerable<string> Names(this AwaitedStorage goal) =>
        goal.Pools.Concat(goal.VolumeBytes.Keys).Concat(goal.Users);

    /// <summary>Returns what is not so yet; null when all is.</summary>
    public static string? Missing(this AwaitedStorage goal, GetStatusResponse status) =>
        goal.Incomplete(status)
            .Select(name => $"{name} is not complete on {goal.SingleCopies.GetValueOrDefault(name, "both hosts")}")
            .Concat(status.Of(goal.Names().Except(goal.SingleCopies.Keys))
                .Where(one => one.State != RunState.Started).Select(ResourceTargets.StateOf))
            .FirstOrDefault();

    /// <summary>Returns the pools and volumes that a host lacks.</summary>
    public static IEnumerable<string> Incomplete(this AwaitedStorage goal, GetStatusResponse status)
    {
        var present = status.Nodes.Where(node => node.IsPresent()).ToList();
        return goal.Pools.Where(pool => present.Count(node => node.EffectivePool(pool) is not null) < 2).Concat(
            from volume in goal.VolumeBytes
            let copies = present.Where(node => goal.Awaits(volume.Key, node.Name))
                .Select(node => node.EffectiveVolume(volume.Key))
            let wanted = goal.SingleCopies.ContainsKey(volume.Key) ? 1 : 2
            where copies.Count(copy => copy is { Complete: true } && copy.SizeBytes >= volume.Value) < wanted
            select volume.Key);
    }

    /// <summary>Returns whether a node's part of a pool or volume matters to the goal.</summary>
    public static bool Awaits(this AwaitedStorage goal, string name, string node) =>
        goal.SingleCopies.GetValueOrDefault(name, node) == node;

    /// <summary>Describes a copy that is being made; null if there is none.</summary>
    public static string? Filling(this AwaitedStorage goal, GetStatusResponse status) => (
        from one in status.Of(goal.Names()).SelectMany(resource => resource.Instances)
        where one.Progress is not null
        select $"{one.Name} on {one.Node}: {one.Progress.Percent}% {one.Progress.Activity}").FirstOrDefault();
}
