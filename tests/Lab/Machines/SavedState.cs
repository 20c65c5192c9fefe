using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Machines;

/// <summary>A machine that has booted and belongs to no lab yet: each machine's first start resumes it.</summary>
/// <remarks>Booting takes 10 s and more where no processor helps; resuming takes 2.</remarks>
public static class SavedState
{
    /// <summary>Name of the state in the disk.</summary>
    public const string Tag = "ready";

    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Gets the disk with the state in it. Another command line of QEMU needs another state.</summary>
    public static string Disk { get; } = Path.Combine(
        MachineImage.Directory, $"ready-{MachineImage.Hash(string.Concat(QemuLine.Of("").Where(IsOfMachine)))}.qcow2");

    /// <summary>Gets whether it is there.</summary>
    public static bool Exists => File.Exists(Disk);

    /// <summary>Boots a machine and saves its state.</summary>
    internal static async Task CreateAsync(CancellationToken cancellationToken)
    {
        var topology = new LabTopology([], [new HostSpec("blank", 1, []) { Machine = new MachineSpec() }]);
        await using var lab = await Lab.StartAsync(new LabOptions { Topology = topology }, cancellationToken);
        var blank = lab["blank"];
        await blank.Bmc.TurnOnAsync(blank.Name, cancellationToken);
        await new GuestAgent(lab.SocketOf(blank, MachineHome.AgentSocket)).WaitAsync(BootTimeout, cancellationToken);
        await using (var monitor = await QemuMonitor.ConnectAsync(
            lab.SocketOf(blank, MachineHome.MonitorSocket), cancellationToken))
        {
            await monitor.ExecuteHumanAsync($"savevm {Tag}", cancellationToken);
        }

        await blank.Bmc.TurnOffAsync(blank.Name, cancellationToken);
        // The move into the cache may be a copy: what is there under its name is whole.
        File.Move(Path.Combine(blank.Home, MachineHome.Disk), Disk + ".new", overwrite: true);
        File.Move(Disk + ".new", Disk);
    }

    // Where the repository and the runtime lie is no part of the state.
    private static bool IsOfMachine(string word) => !word.StartsWith("local,", StringComparison.Ordinal);
}
