using System.Diagnostics;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Systemd;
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

    /// <summary>Fills the folder and plugs the cables in, before each start; returns the machine's cards.</summary>
    internal static async Task<MachineCards> PrepareAsync(
        HostSpec host, LabTopology topology, string directory, CancellationToken cancellationToken)
    {
        var home = HostFiles.Write(host, topology, directory);
        var cards = new MachineCards(host, home);
        cards.MakeDisks();
        Write(home, host, cards);
        Drbd9Modules.CopyTo(home);
        await Site.Switch.PlugInMachineAsync(host, cancellationToken);
        return cards;
    }

    /// <summary>Makes <see cref="Disk"/> unless it is there.</summary>
    internal static async Task MakeDiskAsync(string home, string image, CancellationToken cancellationToken)
    {
        var disk = Path.Combine(home, Disk);
        if (!File.Exists(disk))
        {
            string[] create = ["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", image, disk];
            (await Command.RunAsync(create, null, null, cancellationToken)).EnsureSuccess();
        }
    }

    /// <summary>Starts QEMU in the lab's directory, with its output in the machine's folder.</summary>
    internal static Process Run(IReadOnlyList<string> line, string home, string directory)
    {
        // The kernel shares processors among sessions: in the lab's, all machines together would get as much as one
        // daemon of a container.
        string[] shell = ["-c", "exec setsid \"$@\" >>\"$0/log/qemu.log\" 2>&1 </dev/null", home, .. line];
        return Process.Start(new ProcessStartInfo("sh", shell) { WorkingDirectory = directory })
            ?? throw new InvalidOperationException($"QEMU did not start for '{home}'.");
    }

    /// <summary>Writes what the machine needs to become a host of its lab; see <c>assets/machine-boot</c>.</summary>
    private static void Write(string home, HostSpec host, MachineCards cards)
    {
        var variables = HostEnvironment.Variables.Select(v => $"export {v.Key}='{v.Value}'");
        File.WriteAllLines(
            Path.Combine(home, "facts"),
            [
                .. variables,
                $"name='{host.Name}'",
                $"assets='{LabPaths.OnHost(LabPaths.Assets)}'",
                $"packages='{(host.HasSystemd ? LabPaths.OnHost(SystemdImage.Packages) : "")}'",
                $"disks='{string.Join(' ', host.Machine!.Disks.Select(d => d.Path))}'",
            ]);
        File.WriteAllLines(Path.Combine(home, "cables"), cards.Cables);
        var boot = host switch
        {
            { Machine.IsStock: true } => "stock/boot",
            { HasSystemd: true } => "systemd/machine-boot",
            _ => "machine-boot",
        };
        File.Copy(LabPaths.Asset(boot), Path.Combine(home, "boot"), overwrite: true);
    }
}
