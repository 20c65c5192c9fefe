using System.Security.Cryptography;
using static System.Security.SecurityElement;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Writes a guest's definition for libvirt. Pure.</summary>
/// <remarks>KVM's devices have fixed PCI slots, so that a new one does not rename those that the guest has.</remarks>
internal static class DomainXml
{
    private const int FirstCardSlot = 8, SeedSlot = 30;
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    /// <summary>A guest that its watchdog ends is restarted by the cluster, which counts and reports that.</summary>
    private const string ProfileDevices = """
        <watchdog model="i6300esb" action="poweroff"><address type="pci" slot="28"/></watchdog>
        <panic model="isa"/>
        <controller type="virtio-serial"><address type="pci" slot="29"/></controller>
        <channel type="unix"><target type="virtio" name="org.qemu.guest_agent.0"/></channel>
        <controller type="usb" model="qemu-xhci"><address type="pci" slot="7"/></controller>
        <input type="tablet" bus="usb"/>
        """;

    private const string NoSleep = """<pm><suspend-to-mem enabled="no"/><suspend-to-disk enabled="no"/></pm>""";

    private const string Tpm =
        """<tpm model="tpm-crb"><backend type="emulator" version="2.0" persistent_state="yes"/></tpm>""";

    private const string HyperV = """
        <hyperv>
          <relaxed state="on"/><vapic state="on"/><spinlocks state="on" retries="8191"/>
          <vpindex state="on"/><synic state="on"/><stimer state="on"/>
        </hyperv>
        """;

    /// <summary>A CD image that is not among the <paramref name="images"/> leaves its drive empty.</summary>
    public static string ForKvm(GuestSpec guest, GuestFiles files, params IReadOnlyList<string> images) => $"""
        <domain type="{(guest.IsEmulated ? "qemu" : "kvm")}">
          <name>{guest.Name}</name>
          <uuid>{guest.Id}</uuid>
          {(guest.Machine.GenerationId is { } generation ? $"<genid>{generation}</genid>" : "")}
          <memory unit="MiB">{guest.MemoryMiB}</memory>
          <vcpu>{guest.Cpus}</vcpu>
          {Boot(guest)}
          <features>
            <acpi/><apic/>{(guest.IsEmulated ? "<tcg><tb-cache unit='MiB'>64</tb-cache></tcg>" : "")}
            {(guest.Machine.IsWindows && !guest.IsEmulated ? HyperV : "")}
          </features>
          {Cpu(guest)}
          {(guest.Machine.IsWindows ? WindowsClock(guest) : "")}
          {(guest.Machine.IsBasic ? "" : "<on_crash>preserve</on_crash>")}
          {(guest.Machine.MaySleep ? "" : NoSleep)}
          <devices>
            {DiskXml.AllOf(guest)}
            {(guest.Devices.HasSeed ? Seed(files.SeedOf(guest.Name)) : "")}
            {Drive(guest, 0, guest.Iso, images)}
            {Drive(guest, 1, guest.DriversIso, images)}
            {string.Concat(guest.Bridges.Select((bridge, index) => Card(guest, bridge, index)))}
            {Serial(guest, files)}
            <graphics type="vnc"><listen type="socket"/></graphics>
            <video><model type="vga"/></video>
            <rng model="virtio"><backend model="random">/dev/urandom</backend></rng>
            {(guest.Machine.IsBasic ? "<controller type='usb' model='none'/>" : ProfileDevices)}
            {(guest.Machine.HasTpm ? Tpm : "")}
            <memballoon model="none"/>
          </devices>
          {(guest.Devices.SystemId is { } system ? SystemId(system) : "")}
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
            {string.Concat(guest.Disks.Select(XenDisk))}
            {(guest.Devices.HasSeed ? XenSeed(files.SeedOf(guest.Name)) : "")}
            {(hasIso ? XenInstallationDevices(guest.Iso!) : "")}
            {string.Concat(guest.Bridges.Select((bridge, index) => XenCard(guest, bridge, index)))}
            {Serial(guest, files)}
            <video><model type="cirrus"/></video>
          </devices>
        </domain>
        """;

    private static string XenSeed(string file) => $"""
        <disk type="file">
          <driver name="phy" type="raw"/><source file="{Escape(file)}"/><readonly/><target dev="xvdp" bus="xen"/>
        </disk>
        """;

    /// <summary>xvdd is left out, because Xen gives that name to the CD drive.</summary>
    private static string XenDisk(string volume, int index) => $"""
        <disk type="block">
          <driver name="phy" type="raw"/><source dev="{VolumeHooks.DeviceOf(volume)}"/>
          <target dev="xvd{"abcefghijk"[index]}" bus="xen"/>
        </disk>
        """;

    /// <summary>Xen cannot put a screen on a Unix socket, and every user of the host can reach a port.</summary>
    /// <remarks>VNC takes eight characters of a password.</remarks>
    private static string XenInstallationDevices(string iso) => $"""
        <disk type="file" device="cdrom">
          <driver name="qemu" type="raw"/><source file="{Escape(iso)}"/><target dev="hdd" bus="ide"/>
        </disk>
        <graphics type="vnc" autoport="yes" listen="127.0.0.1" passwd="{RandomNumberGenerator.GetString(Letters, 8)}"/>
        """;

    private static string XenCard(GuestSpec guest, string bridge, int index) => $"""
        <interface type="bridge">
          <mac address="{guest.MacAddressOf(index)}"/><source bridge="{bridge}"/><model type="netfront"/>
        </interface>
        """;

    private static string Serial(GuestSpec guest, GuestFiles files) =>
        $"""<serial type="unix"><source mode="bind" path="{Escape(files.ConsoleOf(guest.Name))}"/></serial>""";

    private static string Boot(GuestSpec guest)
    {
        var secure = guest.Machine.HasSecureBoot ? "yes" : "no";
        var common =
            $"<type arch='x86_64' machine='{guest.Machine.Type}'>hvm</type><boot dev='hd'/><boot dev='cdrom'/>";
        return !guest.Machine.HasUefi ? $"<os>{common}</os>" : $"""
            <os firmware="efi">
              {common}
              <firmware>
                <feature enabled="{secure}" name="secure-boot"/><feature enabled="{secure}" name="enrolled-keys"/>
              </firmware>
              <nvram>{MachineState.VariablesOf(guest.Id)}</nvram>
            </os>
            """;
    }

    private static string WindowsClock(GuestSpec guest) =>
        $"<clock offset='localtime'>{(guest.IsEmulated ? "" : "<timer name='hypervclock' present='yes'/>")}</clock>";

    /// <summary>Desktop editions of Windows use only the first one or two sockets.</summary>
    /// <remarks>
    /// libvirt's own check compares the host with its definition of a model, which can have features that QEMU's has
    /// dropped: libvirt 9.0 demands mpx for Icelake-Server. <see cref="HostCapabilities"/> goes by QEMU's word instead.
    /// </remarks>
    private static string Cpu(GuestSpec guest)
    {
        var topology = guest.Machine.IsBasic ? "" : $"<topology sockets='1' cores='{guest.Cpus}' threads='1'/>";
        var features = string.Concat(
            guest.Machine.CpuFeatures.Select(name => $"<feature name='{Escape(name)}'/>").Concat(
                guest.Machine.RemovedFeatures.Select(name => $"<feature policy='disable' name='{Escape(name)}'/>")));
        return guest switch
        {
            { Machine.CpuModel: { } model } =>
                $"<cpu check='none'><model>{Escape(model)}</model>{topology}{features}</cpu>",
            { IsEmulated: true } => topology.Length == 0 ? "" : $"<cpu>{topology}</cpu>",
            _ => $"<cpu mode='host-model'>{topology}</cpu>",
        };
    }

    private static string Seed(string file) => $"""
        <disk type="file">
          <driver type="raw"/><source file="{Escape(file)}"/><readonly/>
          <target dev="vdz" bus="virtio"/><address type="pci" slot="{SeedSlot}"/>
        </disk>
        """;

    /// <summary>libvirt's own element must equal the domain's UUID, by which the driver finds the process.</summary>
    private static string SystemId(Guid id) => $"""
        <qemu:commandline xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">
          <qemu:arg value="-smbios"/><qemu:arg value="type=1,uuid={id}"/>
        </qemu:commandline>
        """;

    /// <summary>A host that lacks the image must still be able to take the guest over.</summary>
    public static string DriveWith(string target, string? iso) => $"""
        <disk type="file" device="cdrom">
          <driver type="raw"/><target dev="{target}" bus="{(target[0] == 's' ? "sata" : "ide")}"/><readonly/>
          {(iso is null ? "" : $"<source file='{Escape(iso)}' startupPolicy='optional'/>")}
        </disk>
        """;

    private static string Drive(GuestSpec guest, int index, string? iso, IReadOnlyList<string> images) =>
        iso is null && (guest.Machine.IsBasic || (index > 0 && !guest.Machine.IsWindows))
            ? ""
            : DriveWith(guest.Machine.Drives[index], images.Contains(iso) ? iso : null);

    private static string Card(GuestSpec guest, string bridge, int index) => $"""
        <interface type="bridge">
          <mac address="{guest.MacAddressOf(index)}"/>
          <source bridge="{bridge}"/><model type="{guest.Devices.ModelOf(index)}"/><rom enabled="no"/>
          {(guest.VlanTags[index] is { } tag ? $"<vlan><tag id='{tag}'/></vlan>" : "")}
          <address type="pci" slot="{FirstCardSlot + index}"/>
        </interface>
        """;
}
