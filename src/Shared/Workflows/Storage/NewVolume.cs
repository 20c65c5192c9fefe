using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a volume, with its mount or export.</summary>
internal static class NewVolume
{
    public static async Task<V1.Object[]> ExpandAsync(
        VolumeRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var objects = Expand(recipe, storage);
        if (recipe.Backup.Length > 0)
        {
            await FillAsync(objects[0], recipe, storage.PoolNamed(recipe.Pool).RequireServing(), cluster, cancellation);
        }

        return objects;
    }

    public static V1.Object[] Expand(VolumeRecipe recipe, Storage storage)
    {
        var name = Storage.CheckName(recipe.Name);
        V1.Object[] objects = [.. StorageObjects.Volume(name, ParametersOf(recipe)), .. UsersOf(recipe)];
        storage.RequireNew(objects, recipe.Reuse);
        storage.Accommodate(objects);
        if (recipe.HasDirectory)
        {
            RequireUnused(recipe.Directory.TrimEnd('/'), storage);
        }

        if (recipe.HasIscsiInitiators)
        {
            storage.RequireDriver("iscsi", storage.PoolNamed(recipe.Pool).Running);
        }

        if (recipe.HasNfsClients)
        {
            VolumeExport.RequireFreeNfsServer(storage.All, "nfs_clients");
        }

        return objects;
    }

    private static async Task FillAsync(
        V1.Object volume, VolumeRecipe recipe, Pool pool, IClusterReader cluster, CancellationToken cancellation)
    {
        if (recipe.Reuse)
        {
            throw Mistakes.Invalid("backup", recipe.Backup, "none with reuse, since a restore overwrites nothing");
        }

        var (node, backup) = await GuestBackups.FindAsync(
            recipe.Backup, pool, new StoredVolumes(pool, cluster).ListAsync, cancellation);
        var image = GuestBackups.ImageOf(backup, backup.Guest);
        var sizeMiB = await new HostImages(cluster, pool).MeasureAsync("backup", node, image, cancellation);
        if (sizeMiB > Pool.InExtents(Storage.SizeOf(volume)))
        {
            throw Mistakes.Invalid("size", recipe.Size, $"at least {sizeMiB}M for {backup.Path}");
        }

        (volume.Resource.Parameters["image"], volume.Resource.Parameters["source"]) = (image, node);
    }

    private static Dictionary<string, string> ParametersOf(VolumeRecipe recipe)
    {
        var size = Mistakes.CheckSize("size", recipe.Size);
        var parameters = new Dictionary<string, string> { ["pool"] = recipe.Pool, ["size"] = size };
        if (recipe.HasDirectory)
        {
            parameters["file-system"] = recipe.Directory is ['/', _, ..]
                ? "ext4"
                : throw Mistakes.Invalid("directory", recipe.Directory, "an absolute path other than /");
        }

        return parameters;
    }

    private static V1.Object[] UsersOf(VolumeRecipe recipe)
    {
        var address = recipe.HasAddress ? recipe.Address : null;
        if (recipe.HasIscsiInitiators)
        {
            return recipe is { IscsiInitiators.Length: > 0, HasDirectory: false, HasNfsClients: false }
                ? VolumeExport.At(recipe.Name, address).Iscsi(recipe.IscsiInitiators)
                : throw Mistakes.Invalid(
                    "iscsi_initiators", recipe.IscsiInitiators, "initiators, and neither a directory nor NFS clients");
        }

        if (recipe.HasNfsClients)
        {
            return recipe switch
            {
                { NfsClients: "" } => throw Mistakes.Invalid("nfs_clients", "", "hosts or networks"),
                { HasDirectory: false } => throw Mistakes.Invalid("directory", null, "a directory for the NFS export"),
                _ => VolumeExport.At(recipe.Name, address).Nfs(recipe.Directory, recipe.NfsClients),
            };
        }

        if (address is not null)
        {
            throw Mistakes.Invalid("address", address, "none without an export by NFS or iSCSI");
        }

        return recipe.HasDirectory ? StorageObjects.Mount(recipe.Name, recipe.Directory) : [];
    }

    private static void RequireUnused(string directory, Storage storage)
    {
        var mount = storage.OfAgent("ocf:heartbeat:Filesystem")
            .FirstOrDefault(o => o.Resource.Parameters.GetValueOrDefault("directory")?.TrimEnd('/') == directory);
        if (mount is not null)
        {
            throw Mistakes.Invalid("directory", directory, $"another one than that of {mount.Name()}");
        }
    }
}
