namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Writes the disks of a KVM guest and their controllers. Pure.</summary>
/// <remarks>On any bus, libvirt and its backups know them as vda, vdb and so on.</remarks>
internal static class DiskXml
{
    private const int ScsiSlot = 4, FirstSataSlot = 5, FirstDiskSlot = 18, SataPorts = 6;

    /// <summary>For as many disks as a guest can gain, and for its source of randomness.</summary>
    private const int PortCount = 10;

    public static string TargetOf(int disk) => $"vd{(char)('a' + disk)}";

    public static string AllOf(GuestSpec guest)
    {
        var buses = guest.Disks.Select((_, index) => guest.Devices.BusOf(index)).ToList();
        var scsi = $"<controller type='scsi' model='virtio-scsi'>{Slot(ScsiSlot)}</controller>";
        var sata = buses.Where(bus => bus == "sata").Chunk(SataPorts).Select((_, index) =>
            $"<controller type='sata' index='{FirstSata(guest) + index}'>{Slot(FirstSataSlot + index)}</controller>");
        var disks = guest.Disks.Select((_, index) => Disk(guest, index, AddressOf(guest, index)));
        var ports = Enumerable.Range(1, guest.Machine.IsQ35 ? PortCount : 0)
            .Select(index => $"<controller type='pci' index='{index}' model='pcie-root-port'/>");
        return string.Concat([.. disks, buses.Contains("scsi") ? scsi : "", .. sata, .. ports]);
    }

    /// <summary>The main bus of q35 takes no device while it runs, so libvirt picks one of its ports.</summary>
    public static string ToPlugIn(GuestSpec guest, string volume)
    {
        var index = guest.Disks.ToList().IndexOf(volume);
        var needsPort = guest.Machine.IsQ35 && guest.Devices.BusOf(index) == "virtio";
        return Disk(guest, index, needsPort ? "" : AddressOf(guest, index));
    }

    /// <summary>q35 has a controller of its own, for the CD drives.</summary>
    private static int FirstSata(GuestSpec guest) => guest.Machine.IsQ35 ? 1 : 0;

    private static string Slot(int slot) => $"<address type='pci' slot='{slot}'/>";

    private static string AddressOf(GuestSpec guest, int index)
    {
        var bus = guest.Devices.BusOf(index);
        var unit = Enumerable.Range(0, index).Count(earlier => guest.Devices.BusOf(earlier) == bus);
        return bus switch
        {
            "virtio" => Slot(FirstDiskSlot + index),
            "sata" => Drive(FirstSata(guest) + (unit / SataPorts), unit % SataPorts),
            _ => Drive(0, unit),
        };

        static string Drive(int controller, int unit) =>
            $"<address type='drive' controller='{controller}' unit='{unit}'/>";
    }

    /// <summary>The host caches nothing, so a write is on both hosts when the guest is told that it is done.</summary>
    private static string Disk(GuestSpec guest, int index, string address) => $"""
        <disk type="block">
          <driver type="raw" cache="none" error_policy="report"/>
          <source dev="{VolumeHooks.DeviceOf(guest.Disks[index])}"/>
          <target dev="{TargetOf(index)}" bus="{guest.Devices.BusOf(index)}"/>{address}
        </disk>
        """;
}
