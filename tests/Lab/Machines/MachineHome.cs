using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Machines;

/// <summary>What a virtual machine has in its host's folder, which it sees as <c>/run/host</c>.</summary>
public static class MachineHome
{
    /// <summary>The disk that it boots from: what it has written over that of <see cref="MachineImage"/>.</summary>
    public const string Disk = "disk.qcow2";

    /// <summary>Socket of QEMU's monitor.</summary>
    public const string MonitorSocket = "monitor.sock";

    /// <summary>Socket of the guest agent.</summary>
    public const string AgentSocket = "agent.sock";

    /// <summary>Writes what the machine needs to become a host of its lab; see <c>assets/machine-boot</c>.</summary>
    internal static void Write(string home, HostSpec host, MachineCards cards)
    {
        var variables = HostEnvironment.Variables.Select(v => $"export {v.Key}='{v.Value}'");
        File.WriteAllLines(
            Path.Combine(home, "facts"),
            [
                .. variables,
                $"name='{host.Name}'",
                $"assets='{LabPaths.OnHost(LabPaths.Assets)}'",
                $"disks='{string.Join(' ', host.Machine!.Disks.Select(d => d.Path))}'",
            ]);
        File.WriteAllLines(Path.Combine(home, "cables"), cards.Cables);
        File.Copy(LabPaths.Asset("machine-boot"), Path.Combine(home, "boot"), overwrite: true);
    }
}
