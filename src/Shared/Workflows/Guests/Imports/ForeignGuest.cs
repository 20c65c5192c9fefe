namespace Microkernel.Workflows;

/// <summary>A disk of a guest that is imported.</summary>
/// <param name="Place">Its name in the guest's description, such as "scsi0".</param>
/// <param name="File">Its path, or its name beside the description. Null if the administrator has to say that.</param>
/// <param name="Bus">As libvirt:domain takes it.</param>
public sealed record ForeignDisk(string Place, string? File, string Bus)
{
    /// <summary>Whether it is known to have no header, unless its file's name says otherwise.</summary>
    public bool IsRaw { get; init; }

    /// <summary>For people: what the description says of one whose file is not known.</summary>
    public string Whereabouts { get; init; } = "not named";

    /// <summary>Whether it is created empty, and has no file.</summary>
    public bool IsBlank { get; init; }

    /// <summary>0 if the description does not say.</summary>
    public long SizeMiB { get; init; }
}

/// <summary>A network card of a guest that is imported.</summary>
/// <param name="Model">In the words of its description.</param>
/// <param name="Mac">Null if the description has none.</param>
/// <param name="Network">What it was connected to.</param>
public sealed record ForeignCard(string Model, string? Mac, string Network)
{
    /// <summary>Whether its network is named as libvirt:domain names a bridge.</summary>
    public bool IsOnBridge { get; init; }
}

/// <summary>A guest of another hypervisor, whatever kind of file has described it. Pure.</summary>
public sealed class ForeignGuest
{
    private static readonly string[] Models = ["virtio", "e1000e", "e1000", "vmxnet3", "rtl8139"];

    public string Name { get; init; } = "";

    public long MemoryMiB { get; init; }

    public long Cpus { get; init; } = 1;

    /// <summary>As libvirt:domain takes it.</summary>
    public string Firmware { get; init; } = "bios";

    /// <summary>Its file of UEFI's variables, if that fits the firmware of 4 MiB that the hosts have.</summary>
    public ForeignDisk? Variables { get; init; }

    public bool HasTpm { get; init; }

    public bool IsWindows { get; init; }

    public bool IsQ35 { get; init; }

    public Guid? Uuid { get; init; }

    /// <summary>It boots from the first.</summary>
    public List<ForeignDisk> Disks { get; } = [];

    public List<ForeignCard> Cards { get; } = [];

    /// <summary>Further parameters of libvirt:domain.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>What it will lack, a sentence each.</summary>
    public List<string> Losses { get; } = [];

    /// <summary>Why it cannot be copied, a sentence each.</summary>
    public List<string> Obstacles { get; } = [];

    public bool HasState => HasTpm || Firmware != "bios";

    /// <summary>q35 has no IDE, and QEMU's older machine has room for two such disks beside its CD drives.</summary>
    public List<string> Buses
    {
        get
        {
            var room = IsQ35 || Firmware != "bios" ? 0 : 2;
            return Disks.ConvertAll(disk => disk.Bus == "ide" && room-- <= 0 ? "sata" : disk.Bus);
        }
    }

    /// <summary>Most systems have a driver for the e1000.</summary>
    public static string ModelFor(ForeignCard card) =>
        Models.FirstOrDefault(model => model.Equals(card.Model, StringComparison.OrdinalIgnoreCase), "e1000");

    /// <summary>Returns those too that follow from its devices.</summary>
    public IEnumerable<string> AllLosses() =>
    [
        .. Losses,
        .. Disks.Zip(Buses).Where(one => one.First.Bus != one.Second)
            .Select(one => $"The disk {one.First.Place} moves from IDE to SATA."),
        .. Cards.Where(card => !ModelFor(card).Equals(card.Model, StringComparison.OrdinalIgnoreCase))
            .Select(card => $"The network card of the kind '{card.Model}' becomes an e1000."),
        .. Cards.Where(card => card.Mac is null)
            .Select(card => $"The network card on '{card.Network}' gets a new MAC address, since none is recorded."),
        .. Sentence(Disks.Count > 1, $"It boots only from {Disks.FirstOrDefault()?.Place}."),
        "Its disks get other serial numbers, so paths in /dev/disk/by-id change.",
        .. Sentence(Cards.Count > 0, "Its network cards get other PCI slots, so the guest may give them other names."),
        .. Sentence(HasTpm, "Its TPM begins empty, so have BitLocker's recovery key at hand."),
        .. Sentence(
            Firmware != "bios" && Variables is null,
            @"Its UEFI variables are not copied, so it boots only if it has \EFI\BOOT\BOOTX64.EFI."),
    ];

    private static string[] Sentence(bool applies, string text) => applies ? [text] : [];
}
