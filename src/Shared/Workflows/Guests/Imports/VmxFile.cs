using System.Text.RegularExpressions;
using static Microkernel.Workflows.Descriptions;

namespace Microkernel.Workflows;

/// <summary>Reads the file in which VMware describes a guest. Pure.</summary>
public sealed partial class VmxFile
{
    /// <summary>In the order in which VMware's firmware tries them.</summary>
    private static readonly string[] Buses = ["ide", "scsi", "sata", "nvme"];

    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    private VmxFile(string text)
    {
        foreach (Match line in Line().Matches(text))
        {
            _values[line.Groups["key"].Value] = Escape().Replace(
                line.Groups["value"].Value, code => $"{(char)Convert.ToByte(code.Groups[1].Value, 16)}");
        }
    }

    /// <summary>The names of its devices, such as "scsi0:1" and "ethernet0".</summary>
    private IEnumerable<string> Devices => _values.Keys
        .Where(key => key.EndsWith(".present", StringComparison.OrdinalIgnoreCase) && Is(key))
        .Select(key => key[..^".present".Length].ToLowerInvariant()).Order(Model.NameOrder.Instance);

    private string? this[string key] => _values.GetValueOrDefault(key) is [_, ..] value ? value : null;

    /// <exception cref="MistakeException">It is no such file.</exception>
    public static ForeignGuest Read(string text)
    {
        var file = new VmxFile(text);
        return file["encryption.data"] is not null && file["memSize"] is null
            ? throw Mistakes.Refused("path", "The guest is encrypted", "Decrypt it in VMware, and copy it again.")
            : file["virtualHW.version"] is null && file["config.version"] is null
                ? throw Mistakes.Invalid("path", null, "a VMX file, with lines such as config.version = \"8\"")
                : file.Describe();
    }

    /// <summary>VMware lists the bytes as they lie in the firmware's table, which has three fields reversed.</summary>
    private static Guid? UuidIn(string? text) =>
        UuidOf(string.Concat((text ?? "").Where(char.IsAsciiHexDigit))) is { } listed
            ? new Guid(listed.ToByteArray(bigEndian: true))
            : null;

    private bool Is(string key) => this[key]?.ToUpperInvariant() == "TRUE";

    private bool IsNot(string key) => this[key]?.ToUpperInvariant() == "FALSE";

    private ForeignGuest Describe()
    {
        var system = this["guestOS"]?.ToLowerInvariant() ?? "";
        var guest = new ForeignGuest
        {
            Name = this["displayName"] ?? "",
            MemoryMiB = NumberOf(this["memSize"]) ?? 0,
            Cpus = NumberOf(this["numvcpus"]) ?? 1,
            Firmware = this["firmware"]?.ToLowerInvariant() != "efi" ? "bios"
                : Is("uefi.secureBoot.enabled") ? "uefi-secure" : "uefi",
            HasTpm = Is("vtpm.present"),
            IsWindows = system.StartsWith("win", StringComparison.Ordinal) || system is "longhorn" or "longhorn-64",
            Uuid = UuidIn(this["uuid.bios"]),
        };
        var drives = Devices.Select(name => Drive().Match(name))
            .Where(drive => drive.Success && !IsNot($"{drive.Groups["controller"]}.present"))
            .OrderBy(drive => this["bios.hddOrder"]?.ToLowerInvariant().Split(',')[0] != drive.Value)
            .ThenBy(drive => Array.IndexOf(Buses, drive.Groups["bus"].Value));
        foreach (var drive in drives)
        {
            AddDrive(guest, drive.Value, drive.Groups["bus"].Value, drive.Groups["controller"].Value);
        }

        foreach (var name in Devices)
        {
            AddDevice(guest, name);
        }

        (bool Applies, string Obstacle)[] checks =
        [
            (this["checkpoint.vmState"] is not null, "It is suspended. Resume it, and shut it down."),
            (system.StartsWith("arm", StringComparison.Ordinal), "It is not a guest for x86."),
        ];
        guest.Obstacles.AddRange(checks.Where(check => check.Applies).Select(check => check.Obstacle));
        if (IsNot("cleanShutdown"))
        {
            guest.Losses.Add("It was running or had crashed when this file was saved, so its disks may be damaged.");
        }

        return guest;
    }

    private void AddDrive(ForeignGuest guest, string name, string bus, string controller)
    {
        var (file, type) = (this[$"{name}.fileName"] ?? "", this[$"{name}.deviceType"]?.ToLowerInvariant() ?? "");
        if (type.Contains("cdrom", StringComparison.Ordinal))
        {
            guest.Losses.AddRange(type == "cdrom-image" ? [$"The CD {file} in {name} is left out."] : []);
        }
        else if (!file.EndsWith(".vmdk", StringComparison.OrdinalIgnoreCase))
        {
            guest.Obstacles.Add($"The device {name} is neither a VMDK disk nor a CD drive. Remove it.");
        }
        else if (this[$"{name}.sharing"] == "multi-writer"
            || this[$"{controller}.sharedBus"]?.ToLowerInvariant() is not (null or "none"))
        {
            guest.Obstacles.Add($"The disk {name} is shared with other guests, which a volume cannot be.");
        }
        else
        {
            // One in another directory may have the name of a different disk that is in this one.
            var isBeside = FileNameOf(file) == file;
            guest.Disks.Add(new(name, isBeside ? file : null, bus == "ide" ? bus : "sata") { Whereabouts = file });
            guest.Losses.AddRange(bus is "scsi" or "nvme" ? [$"The disk {name} moves to SATA."] : []);
        }
    }

    private void AddDevice(ForeignGuest guest, string name)
    {
        if (Card().IsMatch(name) && IsNot($"{name}.startConnected"))
        {
            guest.Losses.Add($"The network card {name} is left out, since it was not connected.");
        }
        else if (Card().IsMatch(name))
        {
            var mac = this[$"{name}.addressType"]?.ToLowerInvariant() == "static" ? this[$"{name}.address"] : null;
            guest.Cards.Add(new(
                this[$"{name}.virtualDev"] ?? "vlance", mac ?? this[$"{name}.generatedAddress"],
                this[$"{name}.networkName"] ?? this[$"{name}.dvs.portgroupId"] ?? name));
        }
        else if (HostDevice().IsMatch(name))
        {
            guest.Losses.Add($"The device {name} is left out.");
        }
    }

    [GeneratedRegex("""^[ \t]*(?<key>[^\s=#]+)[ \t]*=[ \t]*"?(?<value>[^"\r\n]*)""", RegexOptions.Multiline)]
    private static partial Regex Line();

    [GeneratedRegex(@"\|([0-9A-Fa-f]{2})")]
    private static partial Regex Escape();

    [GeneratedRegex(@"^(?<controller>(?<bus>ide|scsi|sata|nvme)[0-9]+):[0-9]+\z")]
    private static partial Regex Drive();

    [GeneratedRegex(@"^ethernet[0-9]+\z")]
    private static partial Regex Card();

    [GeneratedRegex(@"^(pcipassthru[0-9]+|serial[0-9]+|parallel[0-9]+|sharedfolder[0-9]+|nvdimm[0-9]+:[0-9]+|sound)\z")]
    private static partial Regex HostDevice();
}
