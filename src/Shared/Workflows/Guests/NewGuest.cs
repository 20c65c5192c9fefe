using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a guest on new volumes.</summary>
internal static class NewGuest
{
    private const int CpusMax = 255;
    private const string StateSize = "8M";

    public static async Task<List<V1.Object>> ExpandAsync(
        GuestRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        Check(recipe);
        var volumes = recipe.Disks.Select((_, index) => NameOf($"disk{index}")).ToList();
        var parameters = ParametersOf(recipe, volumes, () => NameOf("state"));
        var objects = GuestObjects.Guest(recipe.Name, parameters).ToList();
        if (recipe.HasUserData)
        {
            var secret = GuestObjects.SecretOf(recipe.Name);
            objects.Add(StorageObjects.Secret(secret, "user-data", recipe.UserData));
            objects[0].Resource.SecretParameters["user-data"] = new() { Secret = secret, Key = "user-data" };
        }

        var pools = recipe.Disks.Select((disk, index) => storage.PoolNamed(disk.Pool, $"disks[{index}].pool").Name);
        var nodes = GuestObjects.NodesOf(storage, pools, "disks");
        var running = storage.PoolNamed(recipe.Disks[0].Pool).RequireServing().Running;
        storage.RequireDriver("libvirt", running);
        objects.AddRange(GuestObjects.Hosts(storage.All, nodes));
        foreach (var (volume, disk) in volumes.Zip(recipe.Disks))
        {
            objects.AddRange(StorageObjects.Volume(volume, GuestObjects.Disk(disk.Pool, disk.Size)));
        }

        if (parameters.TryGetValue("state-volume", out var state))
        {
            objects.AddRange(StorageObjects.Volume(state, GuestObjects.Disk(recipe.Disks[0].Pool, StateSize)));
        }

        storage.RequireNew(objects, recipe.Reuse);
        storage.Accommodate(objects, "disks");
        if (await GuestHardware.FixAsync(recipe.Name, parameters, running, cluster, cancellation))
        {
            parameters.TryAdd("profile", "linux");
            parameters["sleep"] = "false";
            GuestBackups.BeginSeries(parameters, storage.Status);
            objects[0].Resource.Parameters.MergeFrom(parameters);
        }

        var images = new HostImages(cluster, storage.PoolNamed(recipe.Disks[0].Pool));
        if (recipe.Iso.Length > 0)
        {
            await images.RequireEverywhereAsync("iso", recipe.Iso, cancellation);
        }

        if (recipe.Image.Length > 0)
        {
            var first = objects.First(o => o.Name() == volumes[0]);
            var source = await images.FindAsync(
                recipe.Image, Storage.SizeOf(first), mustBoot: recipe.Iso.Length == 0, cancellation);
            first.Resource.Parameters["image"] = recipe.Image;
            first.Resource.Parameters["source"] = source;
        }

        return objects;

        string NameOf(string part) =>
            recipe.Reuse ? KeptName($"{recipe.Name}-{part}", storage) : $"{recipe.Name}-{part}";
    }

    /// <summary>Returns the name under which a deleted volume's data is kept. A revert has added a letter.</summary>
    private static string KeptName(string name, Storage storage)
    {
        var kept = storage.Pools.SelectMany(pool => pool.Stored).Except(storage.All.Select(one => one.Name()));
        return kept.Where(one => GuestVolumes.OriginalOf(one) == name).Order(StringComparer.Ordinal).ToArray() switch
        {
            [] => name,
            [var only] => only,
            var several => throw Mistakes.Refused(
                "reuse", $"The data of {string.Join(" and ", several)} is kept, and only one can be this disk",
                "Apply the guest's manifest, or first remove the others with 'mkctl volume destroy'."),
        };
    }

    private static void Check(GuestRecipe recipe)
    {
        Storage.CheckName(recipe.Name);
        Mistakes.CheckSize("memory", recipe.Memory);
        if (recipe.Disks.Count == 0)
        {
            throw Mistakes.Invalid("disks", null, "at least one disk");
        }

        foreach (var (index, disk) in recipe.Disks.Index())
        {
            Mistakes.CheckSize($"disks[{index}].size", disk.Size);
        }

        if (recipe is { HasCpus: true, Cpus: < 1 or > CpusMax })
        {
            throw Mistakes.Invalid("cpus", $"{recipe.Cpus}", $"1 to {CpusMax}");
        }

        if (recipe.SshKeys.Contains("PRIVATE KEY", StringComparison.Ordinal))
        {
            throw Mistakes.Invalid("ssh_keys", null, "public keys, but this is a private key");
        }

        CheckPath("image", recipe.Image);
        CheckPath("iso", recipe.Iso);
        CheckPath("drivers_iso", recipe.DriversIso);
    }

    private static void CheckPath(string field, string path)
    {
        if (path.Length > 0 && !path.StartsWith('/'))
        {
            throw Mistakes.Invalid(field, path, "an absolute path");
        }
    }

    private static Dictionary<string, string> ParametersOf(GuestRecipe recipe, List<string> volumes, Func<string> state)
    {
        var isWindows = recipe.Profile == "windows";
        var firmware = recipe.Firmware.Length == 0 && isWindows ? "uefi-secure" : recipe.Firmware;
        var hasTpm = recipe.HasTpm ? recipe.Tpm : isWindows;
        return new Dictionary<string, string>(GuestObjects.Network(recipe.Network))
        {
            ["memory"] = recipe.Memory,
            ["cpus"] = recipe.HasCpus ? $"{recipe.Cpus}" : "",
            ["cpu-model"] = recipe.CpuModel,
            ["volumes"] = string.Join(',', volumes),
            ["bridges"] = string.Join(',', recipe.Bridges),
            ["iso"] = recipe.Iso,
            ["ssh-keys"] = recipe.SshKeys.Trim(),
            ["accelerator"] = recipe.Emulate ? "tcg" : "",
            ["drivers-iso"] = recipe.DriversIso,
            ["profile"] = recipe.Profile,
            ["firmware"] = firmware,
            ["tpm"] = hasTpm ? "true" : "",
            ["state-volume"] = hasTpm || firmware is not ("" or "bios") ? state() : "",
        }.Where(pair => pair.Value.Length > 0).ToDictionary();
    }
}
