using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The parameters that give a KVM guest the devices that it had under another hypervisor.</summary>
internal sealed class GuestDevices
{
    private const string Virtio = "virtio";

    /// <summary>The second channel of IDE has the CD drives.</summary>
    private const int IdeDisksMax = 2;

    private readonly IReadOnlyList<string> _buses, _models;

    /// <exception cref="AgentArgumentException">One is malformed.</exception>
    public GuestDevices(ParameterReader reader, GuestMachine machine)
    {
        _buses = ListOf("disk-buses", Virtio, "scsi", "sata", "ide");
        _models = ListOf("card-models", Virtio, "e1000e", "e1000", "vmxnet3", "rtl8139");
        if (_buses.Count(bus => bus == "ide") > (machine.IsQ35 ? 0 : IdeDisksMax))
        {
            throw reader.Wrong("disk-buses", $"at most {IdeDisksMax} disks on ide, and none in a machine of q35");
        }

        SystemId = reader.Text("system-uuid") is not { } text ? null
            : Guid.TryParse(text, out var id) ? id
            : throw reader.Wrong("system-uuid", "a UUID, as uuidgen prints one");
        HasSeed = reader.Flag("cloud-init") != false;

        IReadOnlyList<string> ListOf(string name, params string[] words) => reader.List(name).All(words.Contains)
            ? reader.List(name)
            : throw reader.Wrong(name, $"for each device one of {string.Join(", ", words)}, with commas between");
    }

    /// <summary>What its firmware reports; null for the UUID that libvirt knows.</summary>
    public Guid? SystemId { get; }

    /// <summary>Whether it gets a disk for cloud-init.</summary>
    public bool HasSeed { get; }

    public string BusOf(int disk) => _buses.ElementAtOrDefault(disk) ?? Virtio;

    public string ModelOf(int card) => _models.ElementAtOrDefault(card) ?? Virtio;
}
