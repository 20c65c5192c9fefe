namespace Microkernel.EndToEnd.Machines;

/// <summary>Tells whether this machine can run virtual ones, besides <see cref="LabRequirements"/>.</summary>
public static class MachineRequirements
{
    // Of a machine: its memory, and what QEMU takes for itself.
    private const int MemoryMiB = QemuLine.MemoryMiB + 500;

    private static readonly string[] Tools = [QemuLine.Program, "qemu-img", "ipmi_sim"];

    /// <summary>Returns what is missing, in words for the user; null when nothing is.</summary>
    /// <param name="machines">How many run at the same time.</param>
    public static string? Missing(int machines)
    {
        string[] tools = MachineImage.Exists ? Tools : [.. Tools, "mmdebstrap", "mke2fs"];
        string[] missing = [.. tools.Where(t => !LabRequirements.IsInstalled(t))];
        if (missing.Length > 0)
        {
            return $"Virtual machines need {string.Join(", ", missing)}: run 'make deps'.";
        }

        if (!MachineImage.Exists && !Environment.IsPrivilegedProcess)
        {
            return "The image of the virtual machines is not built, and only root can: run 'make lab-image' as root.";
        }

        var available = AvailableMiB();
        return available < machines * MemoryMiB
            ? $"{machines} virtual machines need {machines * MemoryMiB} MiB of memory, and {available} are available."
            : null;
    }

    private static long AvailableMiB() => File.ReadLines("/proc/meminfo")
        .Where(l => l.StartsWith("MemAvailable:", StringComparison.Ordinal))
        .Select(l => long.Parse(l.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1]) / 1024)
        .FirstOrDefault();
}
