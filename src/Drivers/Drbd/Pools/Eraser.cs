using System.Diagnostics;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Makes a block device read as zeros.</summary>
internal static class Eraser
{
    private const long FirstStepMiB = 64;

    /// <summary>DRBD gives up a peer whose queue stands still for long, so no step may take a slow disk long.</summary>
    private static readonly TimeSpan StepTime = TimeSpan.FromSeconds(2);

    private static readonly HostTool Fallocate = new("fallocate", "util-linux", DrbdParts.ToolTimeout);

    /// <summary>Has the disk unmap the space if it guarantees zeros afterwards, and writes them otherwise.</summary>
    public static async Task EraseAsync(string device, long sizeMiB, Action<string> progress, CancellationToken ended)
    {
        var canUnmap = true;
        foreach (var (percent, range) in Steps(device, sizeMiB, StepTime))
        {
            progress($"{percent} erasing");
            canUnmap = canUnmap && await TryUnmapAsync(range, ended);
            if (!canUnmap)
            {
                await Fallocate.RunAsync(ended, ["--zero-range", "--keep-size", .. range]);
            }
        }
    }

    /// <summary>Returns whether the disk has unmapped all of it in time. DRBD must not have the device.</summary>
    public static async Task<bool> TryUnmapAsync(
        string device, long sizeMiB, TimeSpan patience, CancellationToken ended)
    {
        var begun = Stopwatch.GetTimestamp();
        foreach (var (_, range) in Steps(device, sizeMiB, patience / 4))
        {
            if (Stopwatch.GetElapsedTime(begun) > patience || !await TryUnmapAsync(range, ended))
            {
                return false;
            }
        }

        return true;
    }

    private static async Task<bool> TryUnmapAsync(string[] range, CancellationToken ended) =>
        (await Fallocate.TryRunAsync(ended, ["--punch-hole", .. range])).ExitCode == 0;

    /// <summary>The size of each step follows from how long the caller took for the last.</summary>
    private static IEnumerable<(long Percent, string[] Range)> Steps(string device, long sizeMiB, TimeSpan stepTime)
    {
        for (long doneMiB = 0, stepMiB = FirstStepMiB; doneMiB < sizeMiB;)
        {
            var begun = Stopwatch.GetTimestamp();
            var lengthMiB = Math.Min(stepMiB, sizeMiB - doneMiB);
            yield return (100 * doneMiB / sizeMiB, [$"--offset={doneMiB}M", $"--length={lengthMiB}M", device]);
            doneMiB += stepMiB;
            var factor = Math.Min(16, stepTime / Stopwatch.GetElapsedTime(begun));
            stepMiB = Math.Max(FirstStepMiB, (long)(stepMiB * factor));
        }
    }
}
