using System.Diagnostics;
using System.Globalization;
using Microkernel.Consensus.Storage;

namespace Microkernel.Cli.Doctor;

/// <summary>The disk that the consensus log is on: each change waits until it has written.</summary>
internal static class DiskCheck
{
    private const int Writes = 20, BlockBytes = 4096;
    private const long FreeBytesMin = 1L << 30;
    private static readonly TimeSpan SlowWrite = TimeSpan.FromMilliseconds(20);

    /// <summary>Looks how much is free and how long a block takes to be on the disk.</summary>
    public static IEnumerable<Finding> Look(NodeSettings settings)
    {
        var folder = settings.DataDirectory;
        while (!Directory.Exists(folder))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        if (VolatileStorage.Holds(folder))
        {
            yield return Finding.Warning(
                "disk", $"{folder} is in memory: this node never votes, and rejoins after each boot.",
                "If it is meant to vote, put data-dir on a disk, NFS or iSCSI.");
            yield break;
        }

        var free = new DriveInfo(folder).AvailableFreeSpace;
        if (free < FreeBytesMin)
        {
            yield return Finding.Critical(
                "disk", $"{folder} has {free >> 20} MiB left: the log needs at least 1 GiB.",
                "Free some space, or change data-dir.");
        }

        if (Measure(folder) is not { } median)
        {
            yield return Finding.Warning("disk", $"{folder} cannot be written to.", "Run this as root.");
            yield break;
        }

        var took = median.TotalMilliseconds.ToString("0.0", CultureInfo.InvariantCulture);
        yield return median < SlowWrite
            ? Finding.Good("disk", $"{folder} has {free >> 30} GiB left; syncing a write takes {took} ms.")
            : Finding.Warning(
                "disk",
                    $"Syncing a write to {folder} takes {took} ms, and each change waits for a majority of the "
                    + "voters to sync.",
                "Put data-dir on a disk of its own, or on one with a cache that survives a loss of power.");
    }

    private static TimeSpan? Measure(string folder)
    {
        var file = Path.Combine(folder, $".mkctl-doctor-{Environment.ProcessId}");
        try
        {
            var times = new List<TimeSpan>();
            using var stream = new FileStream(file, new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                BufferSize = 0,
                Options = FileOptions.DeleteOnClose,
            });
            for (var i = 0; i < Writes; i++)
            {
                var begun = Stopwatch.GetTimestamp();
                stream.Write(new byte[BlockBytes]);
                stream.Flush(flushToDisk: true);
                times.Add(Stopwatch.GetElapsedTime(begun));
            }

            return times.Order().ElementAt(Writes / 2);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
