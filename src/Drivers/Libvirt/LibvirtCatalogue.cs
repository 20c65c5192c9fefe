using Google.Protobuf.WellKnownTypes;
using Microkernel.Backups;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>The descriptions of the driver's agents.</summary>
internal static class LibvirtCatalogue
{
    /// <summary>Name of the capacity and utilization, in MiB.</summary>
    public const string Memory = "guest-memory";

    public static Agent Host { get; } = new()
    {
        Name = "libvirt:host",
        Summary = "Makes a node a host of libvirt:domain guests.",
        Description = $"A clone. It reports the node's memory as the capacity {Memory}, and receives migrations.",
        Parameters =
        {
            new Parameter(Text("reserved-memory", "Memory that guests may not use. Default: an eighth of the host's."))
            {
                PerNode = true,
                Reloadable = true,
            },
        },
        Actions =
        {
            Action("start", 120), Action("stop", 20), Action("monitor", 20), Action("reload", 20), Action("notify", 90),
        },
    };

    public static Agent Domain { get; } = new()
    {
        Name = "libvirt:domain",
        Summary = "Runs an x86-64 guest on replicated volumes, with KVM or, on a Xen host, with Xen.",
        Description = "The driver writes the guest's definition for libvirt. Hardware changes at a restart.",
        Traits = new()
        {
            ExclusiveUses =
            {
                new ExclusiveUse { Kind = "volume", Parameters = { "volumes" } },
                new ExclusiveUse { Kind = "volume", Parameters = { "state-volume" } },
                new ExclusiveUse { Kind = "volume", Parameters = { "added-volumes" } },
            },
            RestartNeedsConsent = true,
            DefersParameters = true,
            MigrationLimit = 2,
            ShutdownTimeoutParameter = "shutdown-timeout",
            UtilizationParameters = { [Memory] = "memory" },
        },
        Parameters =
        {
            new Parameter(Text("memory", "Its memory, such as 2G.")) { Required = true },
            new Parameter(Text("cpus", "Number of virtual CPUs.")) { Type = ParameterType.Integer, DefaultValue = "1" },
            new Parameter(Text("volumes", "Its disks: names of volumes, with commas between. It boots from the first."))
            {
                Required = true,
            },
            Live("added-volumes", "Further disks, which 'mkctl vm add-disk' has given it while it ran."),
            Text("disk-buses", "For KVM, virtio, scsi, sata or ide for each disk, with commas. Default: virtio."),
            Text("bridges", "A bridge for each network card, with commas between. br0:20 confines one to VLAN 20."),
            Text("card-models", "For KVM, virtio, e1000e, e1000, vmxnet3 or rtl8139 for each card. Default: virtio."),
            Text("mac-addresses", "One for each bridge, with commas between. Default: derived from mac-seed."),
            Text("mac-seed", "Any text, from which its MAC addresses follow. Default: its name and the cluster's."),
            Live("iso", "Path of a CD image on the hosts, from which it boots while its disk is empty."),
            Live("drivers-iso", "Path of an image for a second CD drive (KVM)."),
            new Parameter(Text("cloud-init", "Whether it gets a disk for cloud-init. Default: true."))
            {
                Type = ParameterType.Boolean,
            },
            Text("address", "For cloud-init, the first card's address, such as 10.1.4.20/24. Default: by DHCP."),
            Text("gateway", "For cloud-init, the default gateway."),
            Text("dns", "For cloud-init, name servers, with commas between."),
            Text("vlan", "For cloud-init, the VLAN with which the guest tags the first card's packets."),
            Text("network-config", "A whole network configuration for cloud-init, instead of those four."),
            Text("instance-id", "cloud-init sets the guest up again when this changes. Default: its UUID."),
            Text("ssh-keys", "Public ssh keys for cloud-init, one on each line."),
            new Parameter(Text("user-data", "User data for cloud-init.")) { Secret = true },
            new Parameter(Text("accelerator", "tcg emulates the CPU, which is slow but needs no KVM. Xen ignores it."))
            {
                Type = ParameterType.Select,
                Options = { "kvm", "tcg" },
                DefaultValue = "kvm",
            },
            Text("cpu-model", "For KVM, a CPU model such as EPYC,+ibpb,-xsaves. Default: that of the first host."),
            Text("machine", "For KVM, a machine type such as pc-i440fx-7.2. Default: the first host's newest."),
            Text("system-uuid", "For KVM, the UUID that its firmware reports. Default: derived from its name."),
            Text("generation-id", "For KVM, a UUID. A new one tells Windows that its disks have been restored."),
            Select(
                "profile", "KVM's devices. All but basic have a watchdog, a guest agent's channel and a tablet.",
                "basic", "linux", "windows"),
            Select("firmware", "For KVM; uefi-secure has Secure Boot.", "bios", "uefi", "uefi-secure"),
            new Parameter(Text("tpm", "Whether it has a TPM 2.0 (KVM).")) { Type = ParameterType.Boolean },
            new Parameter(Text("sleep", "Whether it is offered suspend and hibernation (KVM). Default: true."))
            {
                Type = ParameterType.Boolean,
            },
            Text("state-volume", "A volume of 8M for UEFI's variables and the TPM; required with either."),
            Live("agent-timeout", "Restarts it if its guest agent is silent or absent this long. Default: never."),
            Live("shutdown-timeout", "Time to shut down before its power is cut, such as 30m. Default: 2m."),
            new Parameter(Select("on-shutdown", "After a shutdown from inside (KVM).", "restart", "stay-off"))
            {
                Reloadable = true,
            },
            Live("migration-rate", "Bytes per second that a migration of KVM may use, such as 50M. Default: all."),
            BackupSchedule.Parameters,
            new Parameter(Live("backup-freeze", "Whether its guest agent freezes it for a backup. Default: true."))
            {
                Type = ParameterType.Boolean,
            },
            Live("backup-series", "Retention leaves the backups that were made with another value."),
            Live("restore-test-interval", "Time between two tests of its newest backup, such as 30d. Default: never."),
            Live("follows", "Makes it a standby copy of another cluster's backups; see 'mkctl vm follow'."),
            new Parameter(Text("trial", "Marks the copy in a test of a restore, whose power is cut at its stop."))
            {
                Type = ParameterType.Boolean,
            },
            new Parameter(Live("next.X", $"Replaces X from the next start on: {string.Join(", ", NextStart.Names)}."))
            {
                Family = true,
            },
            new Parameter(Text("host", "Name of the libvirt:host resource.")) { DefaultValue = "libvirt" },
        },
        Actions =
        {
            Action("start", 180), Action("stop", 180), Action("monitor", 60), Action("migrate_to", 1800),
            Action("migrate_from", 120), Action("notify", 60), Action("reload", 120),
        },
    };

    private static Parameter Text(string name, string summary) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary };

    private static Parameter Live(string name, string summary) => new(Text(name, summary)) { Reloadable = true };

    private static Parameter Select(string name, string summary, params string[] options) =>
        new(Text(name, summary)) { Type = ParameterType.Select, Options = { options }, DefaultValue = options[0] };

    private static AgentAction Action(string name, int seconds) =>
        new() { Name = name, Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)) };
}
