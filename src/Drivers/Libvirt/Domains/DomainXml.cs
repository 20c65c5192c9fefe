using static System.Security.SecurityElement;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Writes a guest's definition for libvirt. Pure.</summary>
/// <remarks>KVM's devices have fixed PCI slots, so that a new one does not rename those that the guest has.</remarks>
internal static class DomainXml
{
    private const int FirstCardSlot = 8, FirstDiskSlot = 18, SeedSlot = 30;

    public static string ForKvm(GuestSpec guest, GuestFiles files) => $"""
        <domain type="{(guest.IsEmulated ? "qemu" : "kvm")}">
          <name>{guest.Name}</name>
          <uuid>{guest.Id}</uuid>
          <memory unit="MiB">{guest.MemoryMiB}</memory>
          <vcpu>{guest.Cpus}</vcpu>
          <os><type arch="x86_64" machine="pc">hvm</type><boot dev="hd"/><boot dev="cdrom"/></os>
          <features>
            <acpi/><apic/>{(guest.IsEmulated ? "<tcg><tb-cache unit='MiB'>64</tb-cache></tcg>" : "")}
          </features>
          {Cpu(guest)}
          <devices>
            {string.Concat(guest.Volumes.Select(Disk))}
            <disk type="file">
              <driver type="raw"/><source file="{Escape(files.SeedOf(guest.Name))}"/><readonly/>
              <target dev="vdz" bus="virtio"/><address type="pci" slot="{SeedSlot}"/>
            </disk>
            {(guest.Iso is null ? "" : Drive(guest.Iso))}
            {string.Concat(guest.Bridges.Select((bridge, index) => Card(guest, bridge, index)))}
            {Serial(guest, files)}
            <graphics type="vnc"><listen type="socket"/></graphics>
            <video><model type="vga"/></video>
            <rng model="virtio"><backend model="random">/dev/urandom</backend></rng>
            <controller type="usb" model="none"/>
            <memballoon model="none"/>
          </devices>
        </domain>
        """;

    /// <summary>A host that lacks the CD image must still be able to take the guest over.</summary>
    public static string ForXen(GuestSpec guest, GuestFiles files, bool hasIso) => $"""
        <domain type="xen">
          <name>{guest.Name}</name>
          <uuid>{guest.Id}</uuid>
          <memory unit="MiB">{guest.MemoryMiB}</memory>
          <vcpu>{guest.Cpus}</vcpu>
          <os><type arch="x86_64" machine="xenfv">hvm</type><boot dev="hd"/><boot dev="cdrom"/></os>
          <features><acpi/><apic/><pae/></features>
          <devices>
            {string.Concat(guest.Volumes.Select(XenDisk))}
            <disk type="file">
              <driver name="phy" type="raw"/><source file="{Escape(files.SeedOf(guest.Name))}"/><readonly/>
              <target dev="xvdp" bus="xen"/>
            </disk>
            {(hasIso ? XenInstallationDevices(guest.Iso!) : "")}
            {string.Concat(guest.Bridges.Select((bridge, index) => XenCard(guest, bridge, index)))}
            {Serial(guest, files)}
            <video><model type="cirrus"/></video>
          </devices>
        </domain>
        """;

    /// <summary>xvdd is left out, because Xen gives that name to the CD drive.</summary>
    private static string XenDisk(string volume, int index) => $"""
        <disk type="block">
          <driver name="phy" type="raw"/><source dev="{VolumeHooks.DeviceOf(volume)}"/>
          <target dev="xvd{"abcefghijk"[index]}" bus="xen"/>
        </disk>
        """;

    /// <summary>Xen cannot put a screen on a Unix socket, and every user of the host can reach a port.</summary>
    private static string XenInstallationDevices(string iso) => $"""
        <disk type="file" device="cdrom">
          <driver name="qemu" type="raw"/><source file="{Escape(iso)}"/><target dev="hdd" bus="ide"/>
        </disk>
        <graphics type="vnc" autoport="yes" listen="127.0.0.1"/>
        """;

    private static string XenCard(GuestSpec guest, string bridge, int index) => $"""
        <interface type="bridge">
          <mac address="{MacAddress(guest, index)}"/><source bridge="{bridge}"/><model type="netfront"/>
        </interface>
        """;

    private static string Serial(GuestSpec guest, GuestFiles files) =>
        $"""<serial type="unix"><source mode="bind" path="{Escape(files.ConsoleOf(guest.Name))}"/></serial>""";

    private static string TargetOf(int disk) => $"vd{(char)('a' + disk)}";

    private static string Cpu(GuestSpec guest) => guest switch
    {
        { CpuModel: { } model } => $"<cpu><model>{Escape(model)}</model></cpu>",
        { IsEmulated: true } => "",
        _ => "<cpu mode='host-model'/>",
    };

    /// <summary>The host caches nothing, so a write is on both hosts when the guest is told that it is done.</summary>
    private static string Disk(string volume, int index) => $"""
        <disk type="block">
          <driver type="raw" cache="none" error_policy="report"/><source dev="{VolumeHooks.DeviceOf(volume)}"/>
          <target dev="{TargetOf(index)}" bus="virtio"/><address type="pci" slot="{FirstDiskSlot + index}"/>
        </disk>
        """;

    /// <summary>A host that lacks the image must still be able to take the guest over.</summary>
    private static string Drive(string iso) => $"""
        <disk type="file" device="cdrom">
          <driver type="raw"/><source file="{Escape(iso)}" startupPolicy="optional"/><target dev="hdc" bus="ide"/>
        </disk>
        """;

    private static string MacAddress(GuestSpec guest, int card) => guest.MacAddresses.ElementAtOrDefault(card)
        ?? $"{card:x}2:{BitConverter.ToString(guest.Id.ToByteArray(), 0, 5).Replace('-', ':')}";

    private static string Card(GuestSpec guest, string bridge, int index) => $"""
        <interface type="bridge">
          <mac address="{MacAddress(guest, index)}"/>
          <source bridge="{bridge}"/><model type="virtio"/><rom enabled="no"/>
          <address type="pci" slot="{FirstCardSlot + index}"/>
        </interface>
        """;
}
