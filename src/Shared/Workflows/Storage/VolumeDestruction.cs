using Microkernel.Model;

namespace Microkernel.Workflows;

/// <summary>What goes with a volume when it is destroyed. Pure.</summary>
/// <param name="Pool">The pool that has its data.</param>
/// <param name="Objects">The volume and what was declared with it; none if it has been deleted.</param>
public sealed record VolumeDestruction(Pool Pool, IReadOnlyList<V1.Object> Objects)
{
    public IEnumerable<string> Resources => Objects.Where(one => one.Resource is not null).Select(one => one.Name());

    /// <exception cref="MistakeException">There is no such volume, or something else depends on it.</exception>
    public static VolumeDestruction Of(Storage storage, string name)
    {
        var isDeclared = storage.OfAgent(StorageObjects.VolumeAgent).Any(one => one.Name() == name);
        if (!isDeclared && storage.Pools.FirstOrDefault(one => one.Stored.Contains(name)) is { } holder)
        {
            return new(holder, []);
        }

        var pool = storage.PoolNamed(Storage.PoolOf(storage.Find("volume", StorageObjects.VolumeAgent, name)));
        string[] own = [name, .. new VolumeUsers(storage.All, name).Names];
        var objects = StorageObjects.WithConstraints(storage.All, own);
        var guests = storage.OfAgent(GuestObjects.Agent).ToLookup(one => GuestVolumes.Of(one).Contains(name));
        if (Storage.CopiesOf(storage.Status, name) is [_, ..] copies && !copies.Exists(copy => copy.IsInUse))
        {
            // A guest that was given other disks keeps its ties to this one until now.
            objects.AddRange(guests[false].SelectMany(one => GuestReversion.Ties(storage.All, one.Name(), [name])));
        }

        var user = guests[true].FirstOrDefault()?.Name()
            ?? storage.All.Except(objects).FirstOrDefault(o => own.Contains(o.Colocation?.With))?.Colocation.Resource;
        return user is null
            ? new(pool, objects)
            : throw Mistakes.Refused(
                "volume", $"{user} uses {name}", "Delete that first. For a guest: mkctl vm delete NAME");
    }

    /// <exception cref="MistakeException">Something of it runs that the cluster must leave alone.</exception>
    internal void RequireStoppable()
    {
        var inMaintenance = Pool.Status.Nodes.Where(node => node.Maintenance).Select(node => node.Name).ToHashSet();
        if (Pool.Status.Resources.IntersectBy(Resources, one => one.Name)
            .FirstOrDefault(one => one.Nodes.Any(node => !one.Managed || inMaintenance.Contains(node))) is { } held)
        {
            throw Mistakes.Refused(
                "volume", $"{held.Name} cannot be stopped while it is unmanaged or in maintenance",
                $"End the maintenance, or run 'mkctl manage {held.Name}'.");
        }
    }
}
