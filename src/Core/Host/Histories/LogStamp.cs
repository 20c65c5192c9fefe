using System.Globalization;
using System.Text;
using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Core.Rejoining;

namespace Microkernel.Core.Histories;

/// <summary>
/// Notices a data directory that was put back from a copy, whose member would vote without entries that it has
/// acknowledged. A count rises first beside the log and then beside the keys, so the log's is never the lower one.
/// </summary>
internal sealed class LogStamp(CoreOptions options)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();

    private string BesideLog => Path.Combine(options.LogDirectory, DataNames.LogStamp);

    private string BesideKeys => Path.Combine(options.Pki.Path, DataNames.LogStamp);

    /// <exception cref="IOException">The log is older than it has been.</exception>
    public void Check()
    {
        if (Read(BesideLog) is { } log && Read(BesideKeys) is { } seen && log.Id == seen.Id && log.Count < seen.Count)
        {
            throw new IOException(
                $"{options.LogDirectory} was put back from an old copy, and may lack entries that this node has "
                + "acknowledged. Move it aside, and the node rejoins. If no node has a newer one, delete "
                + BesideKeys);
        }
    }

    /// <summary>Raises the count now, and then whenever the log has grown.</summary>
    public async Task FollowAsync(Func<ulong> lastIndex, TimeProvider time, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(Interval, time);
        ulong? stamped = null;
        do
        {
            if (stamped != lastIndex())
            {
                stamped = lastIndex();
                Raise();
            }
        }
        while (await timer.WaitForNextTickAsync(ct));
    }

    public void Raise()
    {
        if (!Rejoiner.HasLog(options))
        {
            return;
        }

        using var turn = _lock.EnterScope();
        try
        {
            var (id, count) = Read(BesideLog) ?? ($"{Guid.NewGuid():N}", 0);
            foreach (var path in options.Insecure ? [] : (string[])[BesideLog, BesideKeys])
            {
                // In place and of one length, so that it is durable without a flush of the directory.
                using var file = File.OpenWrite(path);
                file.Write(Encoding.ASCII.GetBytes($"{id} {count + 1:D19}\n"));
                file.Flush(flushToDisk: true);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Keys may be mounted read-only. Then only a leader that knew the newer log notices.
        }
    }

    private static (string Id, long Count)? Read(string path) =>
        File.Exists(path) && File.ReadAllText(path).Split(' ') is [var id, var number]
        && long.TryParse(number, CultureInfo.InvariantCulture, out var count)
            ? (id, count)
            : null;
}
