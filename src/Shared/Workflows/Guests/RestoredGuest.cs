using System.Security.Cryptography;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a guest whose volumes are filled from a backup.</summary>
internal static class RestoredGuest
{
    /// <summary>What a copy must not share with its original.</summary>
    private static readonly string[] Identity =
    [
        "bridges", "mac-addresses", "instance-id", "backup-directory", "backup-repository", "backup-interval",
        "backup-at", "backup-keep", "backup-keep-days", "backup-keep-weeks", "backup-keep-months",
        "restore-test-interval", "system-uuid",
    ];

    /// <summary>What depends on the hosts, or on the part that the original played there.</summary>
    private static readonly string[] OfHosts =
        ["machine", "cpu-model", "iso", "drivers-iso", "host", GuestCopies.Follows, "trial"];

    public static async Task<List<V1.Object>> ExpandAsync(
        RestoredGuestRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var pool = storage.PoolNamed(recipe.Pool).RequireServing();
        storage.RequireDriver("libvirt", pool.Running);
        var (node, backup) = await GuestBackups.FindAsync(recipe.Backup, pool, cluster, cancellation);
        return await ExpandAsync(recipe, (node, backup), storage, cluster, cancellation);
    }

    /// <summary>The guest is the first of the objects.</summary>
    public static async Task<List<V1.Object>> ExpandAsync(
        RestoredGuestRecipe recipe, (string Node, GuestBackup Backup) found, Storage storage, IClusterReader cluster,
        CancellationToken cancellation)
    {
        var (pool, (node, backup)) = (storage.PoolNamed(recipe.Pool), found);
        var name = Storage.CheckName(recipe.Name.Length > 0 ? recipe.Name : backup.Guest);
        var parameters = ParametersOf(recipe, backup.Parameters, name);
        GuestBackups.BeginSeries(parameters, storage.Status);
        var volumes = GuestVolumes.Of(parameters);
        if (storage.All.Any(one => one.Resource is not null && one.Name() == name)
            || storage.Pools.Any(one => one.Stored.Intersect(volumes).Any()))
        {
            throw Mistakes.Refused(
                "name", $"{name} or its data still exists, and a restore overwrites nothing",
                "Put the guest back with 'mkctl vm revert', restore a copy with --name, or destroy the old data.");
        }

        await GuestHardware.FixAsync(name, parameters, pool.Running, cluster, cancellation, backup.Parameters);
        var objects = GuestObjects.Guest(name, parameters).Concat(GuestObjects.Hosts(storage.All, pool.Nodes)).ToList();
        var images = new HostImages(cluster, pool);
        foreach (var (volume, saved) in volumes.Zip(GuestVolumes.Of(backup.Parameters)))
        {
            var image = GuestBackups.ImageOf(backup, saved);
            objects.AddRange(await images.VolumeFromAsync(volume, "backup", node, image, cancellation));
        }

        storage.RequireNew(objects, mayReuse: false);
        storage.Accommodate(objects, "pool");
        return objects;
    }

    /// <summary>Returns the parameters of the original, or of a copy if the recipe has a name.</summary>
    public static Dictionary<string, string> ParametersOf(
        RestoredGuestRecipe recipe, IReadOnlyDictionary<string, string> saved, string name)
    {
        var isCopy = recipe.Name.Length > 0;
        var network = GuestObjects.Network(recipe.Network);
        if (!isCopy && network.Values.Any(value => value.Length > 0))
        {
            throw Mistakes.Invalid("name", name, "a new name, since cloud-init sets up the network only of a copy");
        }

        var parameters = saved.ExceptBy(isCopy ? [.. OfHosts, .. Identity] : OfHosts, one => one.Key).ToDictionary();
        foreach (var (key, value) in isCopy ? network : [])
        {
            parameters[key] = value;
        }

        if (recipe.Bridges.Count > 0)
        {
            parameters["bridges"] = string.Join(',', recipe.Bridges);
        }

        if (isCopy)
        {
            // What follows from its name would be the same as the original's, if that has this name too.
            parameters["instance-id"] = $"{Guid.NewGuid()}";
            parameters["mac-seed"] = $"{Guid.NewGuid()}";
            // A driver of 0.4.0 ignores the seed.
            parameters["mac-addresses"] = string.Join(',', recipe.Bridges.Select(_ => NewMacAddress()));
        }

        var disks = parameters.GetValueOrDefault("volumes", "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        parameters["volumes"] = string.Join(',', disks.Select((_, index) => $"{name}-disk{index}"));
        parameters["state-volume"] = parameters.ContainsKey("state-volume") ? $"{name}-state" : "";
        return parameters.Where(one => one.Value.Length > 0).ToDictionary();
    }

    /// <summary>Returns a random unicast address of the locally administered range.</summary>
    public static string NewMacAddress() =>
        $"02:{string.Join(':', RandomNumberGenerator.GetBytes(5).Select(part => $"{part:x2}"))}";
}
