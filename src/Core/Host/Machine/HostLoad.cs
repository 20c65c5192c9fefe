using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Core.Machine;

/// <summary>The load and the memory of this host, for people; nothing is decided by them.</summary>
internal static class HostLoad
{
    /// <summary>Reads them as they are now (proc(5)).</summary>
    /// <param name="folder">Where /proc is.</param>
    public static GetHostLoadResponse Read(string folder = "/proc")
    {
        var host = new GetHostLoadResponse();
        if (double.TryParse(
            KernelFile.Read(folder, "loadavg")?.Split(' ')[0], CultureInfo.InvariantCulture, out var load))
        {
            host.Load = load;
        }

        // Not Environment.ProcessorCount: that is the core's own share of them.
        var count = Lines(folder, "stat").Count(line => line is ['c', 'p', 'u', >= '0' and <= '9', ..]);
        if (count > 0)
        {
            host.Processors = (uint)count;
        }

        var memory = Lines(folder, "meminfo");
        if (Bytes(memory, "MemTotal:") is { } total)
        {
            host.MemoryBytes = total;
        }

        if (Bytes(memory, "MemAvailable:") is { } available)
        {
            host.AvailableMemoryBytes = available;
        }

        return host;
    }

    private static string[] Lines(string folder, string name) => KernelFile.Read(folder, name)?.Split('\n') ?? [];

    /// <summary>Of a line as <c>MemTotal:   8138568 kB</c>.</summary>
    private static ulong? Bytes(string[] lines, string name) =>
        Array.Find(lines, line => line.StartsWith(name, StringComparison.Ordinal))
            ?.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            is [_, var number, "kB"] && ulong.TryParse(number, CultureInfo.InvariantCulture, out var kibibytes)
            ? kibibytes * 1024
            : null;
}
