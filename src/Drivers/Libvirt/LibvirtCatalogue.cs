using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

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
        Description = "The driver writes the guest's definition for libvirt. A changed parameter needs a restart.",
        Traits = new()
        {
            ExclusiveUses = { new ExclusiveUse { Kind = "volume", Parameters = { "volumes" } } },
            RestartNeedsConsent = true,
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
            Text("bridges", "Bridges of the hosts, with commas between. It gets a network card on each."),
            Text("mac-addresses", "One for each bridge, with commas between. Default: derived from the guest's name."),
            Text("iso", "Path of a CD image on the hosts, from which it boots while its disk is empty."),
            Text("ssh-keys", "Public ssh keys for cloud-init, one on each line."),
            new Parameter(Text("user-data", "User data for cloud-init.")) { Secret = true },
            new Parameter(Text("accelerator", "tcg emulates the CPU, which is slow but needs no KVM. Xen ignores it."))
            {
                Type = ParameterType.Select,
                Options = { "kvm", "tcg" },
                DefaultValue = "kvm",
            },
            Text("cpu-model", "For KVM, a CPU model that both hosts support. Default: that of the first host."),
            new Parameter(Text("host", "Name of the libvirt:host resource.")) { DefaultValue = "libvirt" },
        },
        Actions =
        {
            Action("start", 180), Action("stop", 180), Action("monitor", 60), Action("migrate_to", 1800),
            Action("migrate_from", 120), Action("notify", 60),
        },
    };

    private static Parameter Text(string name, string summary) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary };

    private static AgentAction Action(string name, int seconds) =>
        new() { Name = name, Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)) };
}
