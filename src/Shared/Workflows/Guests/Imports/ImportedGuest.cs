using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipes for a copy of a guest of libvirt, VMware, VirtualBox or Proxmox.</summary>
internal sealed class ImportedGuest(ForeignGuest guest, ImportedGuestRecipe recipe, string field)
{
    private const int DevicesMax = 10;
    private const string StateSize = "8M";

    private string Name => recipe.Name.Length > 0 ? recipe.Name : guest.Name;

    /// <summary>Its hosts are not asked, since libvirt still has the original during a dry run.</summary>
    public static async Task<(List<V1.Object> Objects, List<string> Notes)> ExpandAsync(
        AdoptedGuestRecipe adopted, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var recipe = new ImportedGuestRecipe { Name = adopted.Name, Pool = adopted.Pool, Source = adopted.Source };
        var import = new ImportedGuest(LibvirtDefinition.Read(adopted.Definition), recipe, "definition");
        return await import.DeclareAsync(import.Parameters(), PoolOf(recipe, storage), storage, cluster, cancellation);
    }

    public static async Task<(List<V1.Object> Objects, List<string> Notes)> ExpandAsync(
        ImportedGuestRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        Func<string, ForeignGuest> read = Path.GetExtension(recipe.Path).ToLowerInvariant() switch
        {
            ".ova" or ".ovf" when recipe.Path is ['/', ..] => OvfDescriptor.Read,
            ".vmx" when recipe.Path is ['/', ..] => VmxFile.Read,
            ".conf" when recipe.Path is ['/', ..] => ProxmoxConfiguration.Read,
            _ => throw Mistakes.Invalid("path", recipe.Path, "the absolute path of a .ova, .ovf, .vmx or .conf file"),
        };
        var pool = PoolOf(recipe, storage);
        var guest = read(await new HostImages(cluster, pool).DescribeAsync(recipe.Source, recipe.Path, cancellation));
        var import = new ImportedGuest(guest, recipe, "path");
        var parameters = import.Parameters();
        Dictionary<string, string> earlier = guest.IsQ35 ? new() { ["machine"] = "q35" } : [];
        if (await GuestHardware.FixAsync(import.Name, parameters, pool.Running, cluster, cancellation, earlier))
        {
            parameters.TryAdd("profile", "linux");
            parameters["sleep"] = "false";
        }

        return await import.DeclareAsync(parameters, pool, storage, cluster, cancellation);
    }

    private static Pool PoolOf(ImportedGuestRecipe recipe, Storage storage)
    {
        var pool = storage.PoolNamed(recipe.Pool);
        if (!pool.Nodes.Contains(recipe.Source))
        {
            throw Mistakes.Invalid("source", recipe.Source, string.Join(" or ", pool.Nodes));
        }

        storage.RequireDriver("libvirt", pool.RequireServing().Running);
        return pool;
    }

    private Dictionary<string, string> Parameters()
    {
        RequireCopyable();
        var (name, models) = (Storage.CheckName(Name), guest.Cards.ConvertAll(ForeignGuest.ModelFor));
        var addresses = guest.Cards.Select(card => card.Mac ?? RestoredGuest.NewMacAddress());
        return new Dictionary<string, string>(guest.Settings)
        {
            ["memory"] = $"{guest.MemoryMiB}M",
            ["cpus"] = $"{guest.Cpus}",
            ["volumes"] = string.Join(',', guest.Disks.Select((_, index) => $"{name}-disk{index}")),
            ["disk-buses"] = guest.Buses.TrueForAll(bus => bus == "virtio") ? "" : string.Join(',', guest.Buses),
            ["bridges"] = string.Join(',', Bridges()),
            ["card-models"] = models.TrueForAll(model => model == "virtio") ? "" : string.Join(',', models),
            ["mac-addresses"] = string.Join(',', addresses),
            ["firmware"] = guest.Firmware == "bios" ? "" : guest.Firmware,
            ["tpm"] = guest.HasTpm ? "true" : "",
            ["state-volume"] = guest.HasState ? $"{name}-state" : "",
            ["system-uuid"] = $"{guest.Uuid}",
            ["profile"] = guest.IsWindows ? "windows" : guest.Settings.GetValueOrDefault("profile", ""),
            ["cloud-init"] = "false",
        }.Where(pair => pair.Value.Length > 0).ToDictionary();
    }

    private void RequireCopyable()
    {
        var files = guest.Disks.Concat(guest.Variables is null ? [] : [guest.Variables]).ToList();
        var places = files.ConvertAll(disk => disk.Place);
        if (recipe.Disks.FirstOrDefault(one => one.Value is not ['/', ..] || !places.Contains(one.Key))
            is ({ } place, var path))
        {
            throw Mistakes.Invalid(
                "disks", $"{place}={path}", $"one of {string.Join(", ", places)}, '=' and an absolute path");
        }

        var byPath = files.Where(disk => !disk.IsBlank).ToLookup(PathOf);
        (bool Applies, string Obstacle)[] checks =
        [
            (guest.MemoryMiB <= 0, "Its memory is not given."),
            (guest.Disks.Count == 0, "It has no disk."),
            (Math.Max(guest.Disks.Count, guest.Cards.Count) > DevicesMax, $"It has over {DevicesMax} disks or cards."),
            .. byPath[null]
                .Select(disk => (true, $"{disk.Place} is {disk.Whereabouts}. Use --disk {disk.Place}=PATH.")),
            .. byPath.Where(same => same.Key is not null && same.Count() > 1)
                .Select(same => (true, $"Two disks would be {same.Key}. Use --disk {same.Last().Place}=PATH.")),
        ];
        if (guest.Obstacles.Concat(checks.Where(one => one.Applies).Select(one => one.Obstacle)).ToArray()
            is [_, ..] obstacles)
        {
            throw Mistakes.Refused(field, "The guest cannot be copied", "Change that, and repeat.", obstacles);
        }
    }

    private IEnumerable<string> Bridges() => recipe.Bridges.Count switch
    {
        0 when guest.Cards.TrueForAll(card => card.IsOnBridge) => guest.Cards.Select(card => card.Network),
        // A card that was confined to a VLAN stays so.
        var count when count == guest.Cards.Count => recipe.Bridges.Zip(guest.Cards, (bridge, card) =>
            card.IsOnBridge && card.Network.Split(':') is [_, var tag] && !bridge.Contains(':')
                ? $"{bridge}:{tag}"
                : bridge.EndsWith(":0", StringComparison.Ordinal) ? bridge[..^2] : bridge),
        _ => throw Mistakes.Invalid(
            "bridges", null,
            guest.Cards is [] ? "none, since the guest has no network card"
            : $"one for each of its networks, in order: {string.Join(", ", guest.Cards.Select(one => one.Network))}"),
    };

    private string? PathOf(ForeignDisk disk) => recipe.Disks.GetValueOrDefault(disk.Place) ?? disk.File switch
    {
        null or ['/', ..] => disk.File,
        var name when recipe.Path.EndsWith(".ova", StringComparison.OrdinalIgnoreCase) => $"{recipe.Path}/{name}",
        var name => Path.Combine(Path.GetDirectoryName(recipe.Path)!, name),
    };

    private async Task<(List<V1.Object> Objects, List<string> Notes)> DeclareAsync(
        Dictionary<string, string> parameters, Pool pool, Storage storage, IClusterReader cluster,
        CancellationToken cancellation)
    {
        GuestBackups.BeginSeries(parameters, storage.Status);
        var objects = GuestObjects.Guest(Name, parameters).Concat(GuestObjects.Hosts(storage.All, pool.Nodes)).ToList();
        var images = new HostImages(cluster, pool);
        foreach (var (index, disk) in guest.Disks.Index())
        {
            objects.AddRange(await VolumeAsync($"{Name}-disk{index}", disk, images, cancellation));
        }

        if (guest.HasState)
        {
            var variables = (guest.Variables ?? new("", null, "")) with { SizeMiB = 0 };
            var state = await VolumeAsync($"{Name}-state", variables, images, cancellation);
            state[0].Resource.Parameters["size"] = StateSize;
            objects.AddRange(state);
        }

        storage.RequireNew(objects, mayReuse: false);
        storage.Accommodate(objects);
        return (objects, [.. guest.AllLosses()]);
    }

    private async Task<V1.Object[]> VolumeAsync(
        string name, ForeignDisk disk, HostImages images, CancellationToken cancellation)
    {
        if (PathOf(disk) is not { } path)
        {
            return StorageObjects.Volume(name, GuestObjects.Disk(recipe.Pool, $"{disk.SizeMiB}M"));
        }

        var volume = await images.VolumeFromAsync(
            name, field, recipe.Source, path, cancellation, IsRaw(disk, path), mustBoot: disk == guest.Disks[0]);
        var foundMiB = Storage.SizeOf(volume[0]);
        // Nothing else tells that a raw image is cut short. An appliance may ask for more than its image has.
        volume[0].Resource.Parameters["size"] = foundMiB < disk.SizeMiB && IsRaw(disk, path)
            ? throw Mistakes.Failed(field, $"{path} has {foundMiB} MiB, and {disk.Place} had {disk.SizeMiB} MiB")
            : $"{Math.Max(foundMiB, disk.SizeMiB)}M";
        return volume;
    }

    /// <summary>The administrator may have converted it.</summary>
    private bool IsRaw(ForeignDisk disk, string path) => disk.IsRaw
        && !(recipe.Disks.ContainsKey(disk.Place) && Path.GetExtension(path) is ".qcow2" or ".vmdk" or ".vhdx");
}
