using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipes that change a volume or a guest.</summary>
internal static class StorageChanges
{
    public static V1.Object[] Grow(GrownVolumeRecipe recipe, Storage storage)
    {
        var sizeMiB = AgentSize.ParseMiB(recipe.Size)
            ?? throw Mistakes.Invalid("size", recipe.Size, AgentSize.Expected);
        var volume = storage.Find("volume", StorageObjects.VolumeAgent, recipe.Name, "name").Clone();
        var pool = storage.PoolNamed(Storage.PoolOf(volume));
        var allocatedMiB = pool.Nodes.Max(node => pool.On(node)?.Volumes.GetValueOrDefault(recipe.Name));
        if (Pool.InExtents(sizeMiB) < allocatedMiB)
        {
            throw Mistakes.Invalid("size", recipe.Size, $"at least {allocatedMiB}M: a volume cannot shrink");
        }

        pool.RequireWhole();
        volume.Resource.Parameters["size"] = recipe.Size;
        volume.Resource.Parameters.Remove(StorageObjects.CreateAlone);
        storage.Accommodate([volume]);
        return [volume];
    }

    public static V1.Object[] AddDisk(AddedDiskRecipe recipe, Storage storage)
    {
        var name = recipe.Guest;
        var disk = GuestObjects.Disk(recipe.Pool, Mistakes.CheckSize("size", recipe.Size));
        var guest = storage.Find("guest", GuestObjects.Agent, name, "guest").Clone();
        if (storage.Status.Of([name]).Any(resource => resource.Nodes.Count > 0))
        {
            throw Mistakes.Refused("guest", $"{name} is running", $"Stop it first: mkctl disable {name} --wait");
        }

        var volumes = GuestVolumes.Of(guest);
        var first = storage.Find("volume", StorageObjects.VolumeAgent, volumes[0]);
        GuestObjects.NodesOf(storage, [Storage.PoolOf(first), recipe.Pool], "pool");
        var volume = Enumerable.Range(0, volumes.Length + 1).Select(n => $"{name}-disk{n}")
            .Except(volumes.Select(GuestVolumes.OriginalOf)).First();
        V1.Object[] objects = [.. StorageObjects.Volume(volume, disk), .. GuestObjects.Uses(name, volume)];
        storage.RequireNew(objects, recipe.Reuse);
        storage.Accommodate(objects);
        guest.Resource.Parameters["volumes"] += $",{volume}";
        return [.. objects, guest];
    }

    public static IEnumerable<ObjectReference> DeleteGuest(string name, Storage storage)
    {
        var guest = storage.Find("guest", GuestObjects.Agent, name);
        var objects = StorageObjects.WithConstraints(storage.All, [name, .. GuestVolumes.Of(guest)]);
        var secret = GuestObjects.SecretOf(name);
        if (guest.Resource.SecretParameters.GetValueOrDefault("user-data")?.Secret == secret)
        {
            objects.AddRange(storage.All.Where(one => one.Secret is not null && one.Name() == secret));
        }

        return objects.Select(one => one.Reference());
    }
}
