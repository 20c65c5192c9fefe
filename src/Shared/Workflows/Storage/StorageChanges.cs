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
        var guest = storage.Find("guest", GuestObjects.Agent, name, "guest").Clone();
        var volume = NewDisk(recipe, guest, storage);
        if (storage.Status.Of([name]).Any(resource => resource.Nodes.Count > 0))
        {
            throw Mistakes.Refused(
                "guest", $"{name} is running", "Use the job add_disk, as mkctl does without further options.");
        }

        var parameters = guest.Resource.Parameters;
        parameters["volumes"] = string.Join(',', [.. GuestVolumes.DisksOf(parameters), volume[0].Name()]);
        parameters.Remove(GuestVolumes.Added);
        return [.. volume, .. GuestObjects.Uses(name, volume[0].Name()), guest];
    }

    /// <summary>Returns the volume for a guest's next disk, and its constraints.</summary>
    public static V1.Object[] NewDisk(AddedDiskRecipe recipe, V1.Object guest, Storage storage)
    {
        var disk = GuestObjects.Disk(recipe.Pool, Mistakes.CheckSize("size", recipe.Size));
        var volumes = GuestVolumes.Of(guest);
        GuestObjects.NodesOf(storage, [storage.PoolOfVolume(volumes[0]).Name, recipe.Pool], "pool");
        var name = Enumerable.Range(0, volumes.Length + 1).Select(n => $"{guest.Name()}-disk{n}")
            .Except(volumes.Select(GuestVolumes.OriginalOf)).First();
        var objects = StorageObjects.Volume(name, disk);
        storage.RequireNew([.. objects, .. GuestObjects.Uses(guest.Name(), name)], recipe.Reuse);
        storage.Accommodate(objects);
        return objects;
    }

    public static IEnumerable<ObjectReference> DeleteGuest(string name, Storage storage)
    {
        var guest = storage.Find("guest", GuestObjects.Agent, name);
        if (SnapshotSteps.AllOf(guest, storage).FirstOrDefault() is { } snapshot)
        {
            throw Mistakes.Refused(
                "", $"{name} has snapshots", $"Delete them first: mkctl vm delete-snapshot {name} {snapshot.Name}");
        }

        var objects = StorageObjects.WithConstraints(storage.All, [name, .. GuestVolumes.Of(guest)]);
        var secret = GuestObjects.SecretOf(name);
        if (guest.Resource.SecretParameters.GetValueOrDefault("user-data")?.Secret == secret)
        {
            objects.AddRange(storage.All.Where(one => one.Secret is not null && one.Name() == secret));
        }

        return objects.Select(one => one.Reference());
    }
}
