using System.Text.RegularExpressions;
using static Microkernel.Workflows.Descriptions;

namespace Microkernel.Workflows;

/// <summary>Reads a file of /etc/pve/qemu-server, as qm.conf(5) describes it. Pure.</summary>
public sealed partial class ProxmoxConfiguration
{
    private const long MemoryDefaultMiB = 512;

    /// <summary>In the order in which Proxmox tries them.</summary>
    private static readonly string[] Buses = ["ide", "scsi", "virtio", "sata"];

    private readonly Dictionary<string, string> _values = [];

    /// <summary>Sections follow the present state: snapshots, and changes that wait for a restart.</summary>
    private readonly List<string> _sections;

    private ProxmoxConfiguration(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.TrimEntries);
        _sections = [.. lines.Where(line => line is ['[', .., ']']).Select(line => line[1..^1])];
        foreach (var words in lines.TakeWhile(line => line is not ['[', ..]).Where(line => line is not ['#', ..])
            .Select(line => line.Split(':', 2, StringSplitOptions.TrimEntries)).Where(words => words.Length == 2))
        {
            _values[words[0]] = words[1];
        }
    }

    private IEnumerable<string> Keys => _values.Keys.Order(Model.NameOrder.Instance);

    /// <exception cref="MistakeException">It describes no virtual machine.</exception>
    public static ForeignGuest Read(string text)
    {
        var file = new ProxmoxConfiguration(text);
        return file._values.ContainsKey("rootfs") || !file.Keys.Any(key => key == "smbios1" || Drive().IsMatch(key))
            ? throw Mistakes.Invalid("path", null, "a virtual machine's file from /etc/pve/qemu-server")
            : file.Describe();
    }

    /// <summary>Reads one part of "FIRST,NAME=VALUE,...". The first one may have a name too.</summary>
    private string? Part(string key, string name, bool isFirst = false)
    {
        var parts = _values.GetValueOrDefault(key, "").Split(',').Select(part => part.Split('=', 2)).ToList();
        return parts.Find(part => part is [_, _] && part[0] == name)?[1]
            ?? (isFirst ? parts.Find(part => part is [[_, ..]])?[0] : null);
    }

    private long? Number(string key) => NumberOf(_values.GetValueOrDefault(key));

    private ForeignGuest Describe()
    {
        var hasUefi = _values.GetValueOrDefault("bios") == "ovmf";
        var guest = new ForeignGuest
        {
            Name = _values.GetValueOrDefault("name", ""),
            MemoryMiB = NumberOf(Part("memory", "current", isFirst: true)) ?? MemoryDefaultMiB,
            Cpus = Number("vcpus") ?? (Number("cores") ?? 1) * (Number("sockets") ?? 1),
            Firmware = !hasUefi ? "bios" : Part("efidisk0", "pre-enrolled-keys") == "1" ? "uefi-secure" : "uefi",
            Variables = hasUefi && Part("efidisk0", "efitype") == "4m" ? DiskOf("efidisk0", "") : null,
            HasTpm = _values.ContainsKey("tpmstate0"),
            IsWindows = _values.GetValueOrDefault("ostype") is ['w', ..],
            IsQ35 = Part("machine", "type", isFirst: true)?.Contains("q35", StringComparison.Ordinal) == true,
            Uuid = UuidOf(Part("smbios1", "uuid")),
        };
        List<string?> boot = [.. Part("boot", "order")?.Split(';') ?? [], _values.GetValueOrDefault("bootdisk")];
        foreach (var drive in Keys.Select(key => Drive().Match(key)).Where(drive => drive.Success)
            .OrderBy(drive => (uint)boot.IndexOf(drive.Value))
            .ThenBy(drive => Array.IndexOf(Buses, drive.Groups[1].Value)))
        {
            AddDrive(guest, drive.Value, drive.Groups[1].Value);
        }

        foreach (var key in Keys.Where(key => Card().IsMatch(key)))
        {
            AddCard(guest, key);
        }

        guest.Losses.AddRange(Keys.Where(key => OfHost().IsMatch(key)).Select(key => $"{key} is left out."));
        guest.Losses.AddRange(_sections.Where(name => !name.StartsWith("special:", StringComparison.Ordinal)).Select(
            name => name == "PENDING" ? "Its pending changes are left out." : $"The snapshot {name} is left out."));
        (bool Applies, string Obstacle)[] checks =
        [
            (_values.ContainsKey("lock") || _values.ContainsKey("vmstate"),
                "It is hibernated, or Proxmox is working on it. Shut it down, and copy its files again."),
            (_values.GetValueOrDefault("arch", "x86_64") != "x86_64", "It is not a guest for x86."),
        ];
        guest.Obstacles.AddRange(checks.Where(check => check.Applies).Select(check => check.Obstacle));
        return guest;
    }

    private string VolumeOf(string key) => Part(key, "file", isFirst: true) ?? Part(key, "volume") ?? "none";

    /// <summary>Reads "STORAGE:100/vm-100-disk-0.qcow2". A path of the other host may be another disk here.</summary>
    private ForeignDisk DiskOf(string key, string bus) =>
        new(key, VolumeOf(key) is ['/', ..] ? null : FileNameOf(VolumeOf(key).Split(':', 2)[^1]), bus)
        {
            Whereabouts = VolumeOf(key),
            SizeMiB = Driver.AgentSize.ParseMiB(Part(key, "size")) ?? 0,
            IsRaw = (Part(key, "format") ?? Path.GetExtension(VolumeOf(key)).TrimStart('.')) is not ("qcow2" or "vmdk"),
        };

    private void AddDrive(ForeignGuest guest, string key, string bus)
    {
        var volume = VolumeOf(key);
        guest.Losses.AddRange(Part(key, "ro") == "1" ? [$"The disk {key} is no longer read-only."] : []);
        if (volume.Contains("cloudinit", StringComparison.Ordinal))
        {
            guest.Losses.Add("Its drive for cloud-init is left out; it keeps the settings that it has.");
        }
        else if (Part(key, "media") == "cdrom" || volume is "none" or "cdrom")
        {
            guest.Losses.AddRange(volume is "none" or "cdrom" ? [] : [$"The CD {volume} in {key} is left out."]);
        }
        else if (bus == "scsi" && Part("scsihw", "", isFirst: true) is not ("virtio-scsi-pci" or "virtio-scsi-single"))
        {
            guest.Disks.Add(DiskOf(key, "sata"));
            guest.Losses.Add($"The disk {key} moves to SATA.");
        }
        else
        {
            guest.Disks.Add(DiskOf(key, bus));
        }
    }

    /// <summary>Reads "MODEL=MAC,bridge=vmbr0,tag=20".</summary>
    private void AddCard(ForeignGuest guest, string key)
    {
        if (Part(key, "link_down") == "1")
        {
            guest.Losses.Add($"The network card {key} is left out, since it was not connected.");
            return;
        }

        var address = Address().Match(_values[key]);
        var model = Part(key, "model", isFirst: true) ?? address.Groups[1].Value;
        var network = $"{Part(key, "bridge") ?? key}:{Part(key, "tag")}".TrimEnd(':');
        guest.Cards.Add(new(model, address.Success ? address.Groups[2].Value : null, network)
        {
            IsOnBridge = Part(key, "bridge") is not null,
        });
        guest.Losses.AddRange(Part(key, "firewall") == "1" ? [$"Proxmox's firewall no longer protects {key}."] : []);
        guest.Losses.AddRange(Part(key, "trunks") is null ? [] : [$"The list of VLANs of {key} is left out."]);
    }

    [GeneratedRegex(@"^(ide|scsi|virtio|sata)[0-9]+\z")]
    private static partial Regex Drive();

    [GeneratedRegex(@"^net[0-9]+\z")]
    private static partial Regex Card();

    [GeneratedRegex("([a-z0-9_-]+)=((?:[0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2})")]
    private static partial Regex Address();

    [GeneratedRegex(@"^((hostpci|usb|virtiofs|parallel|unused|audio)[0-9]+|args|hookscript|ivshmem)\z")]
    private static partial Regex OfHost();
}
