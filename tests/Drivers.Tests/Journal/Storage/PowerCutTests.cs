using System.Diagnostics;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;

namespace Microkernel.Journal.Tests.Storage;

/// <summary>
/// A process that writes is killed, and pages of its log that no checkpoint has brought to the disk become zeros, as
/// after a loss of power.
/// </summary>
public sealed class PowerCutTests
{
    private const int Cuts = 100, AtOnce = 10, PageBytes = 4096;

    [Fact]
    public async Task PowerCut_AHundredTimes_KeepsAllUpToTheLastCheckpoint()
    {
        var zeroed = 0;
        await Parallel.ForEachAsync(
            Enumerable.Range(0, Cuts), new ParallelOptions { MaxDegreeOfParallelism = AtOnce },
            async (seed, _) => Interlocked.Add(ref zeroed, await CutAsync(new Random(seed))));
        Assert.True(zeroed > Cuts, $"only {zeroed} pages became zeros");
    }

    private static async Task<int> CutAsync(Random random)
    {
        using var journal = new TestJournal();
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "journal-feeder"))
        {
            ArgumentList = { journal.Folder },
            RedirectStandardOutput = true,
        };
        using var feeder = Subprocess.Start(start);
        // Right after a checkpoint, or up to a second later.
        var (kept, synced, checkpoints) = (0, 0, random.Next(1, 3));
        var cutAt = long.MaxValue;
        while (await feeder.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
        {
            // The last line may be cut too.
            if (line.Split(' ') is not [var what, var text] || !int.TryParse(text, out var number))
            {
                continue;
            }

            if (what == "kept")
            {
                kept = number;
            }
            else
            {
                (synced, checkpoints) = (number, checkpoints - 1);
            }

            if (checkpoints == 0 && cutAt == long.MaxValue)
            {
                cutAt = Stopwatch.GetTimestamp() + random.Next((int)Stopwatch.Frequency);
            }

            if (Stopwatch.GetTimestamp() > cutAt)
            {
                feeder.Kill();
            }
        }
        await feeder.WaitForExitAsync(TestContext.Current.CancellationToken);

        // A checkpoint first brings the log to the disk: nothing of it can be lost then, nor afterwards, until the next
        // record begins the log again.
        var isOnDisk = synced == kept || File.Exists(Path.Combine(journal.Folder, "checkpoint"));
        var zeroed = isOnDisk ? 0 : ZeroPages(journal.Folder, random);
        using var writer = journal.Write();
        writer.Append([]);
        var found = journal.Read(new ReadRequest());
        Assert.True(
            found.Count >= synced, $"{found.Count} records are left, {synced} were on the disk, {kept} were kept");
        Assert.Equal(Enumerable.Range(1, found.Count), found);
        Assert.Equal(found, journal.Read(new ReadRequest { Subjects = { "kind:event" } }));
        Assert.Empty(journal.Rescued);
        return zeroed;
    }

    private static int ZeroPages(string folder, Random random)
    {
        var log = Assert.Single(Directory.GetFiles(folder, "*-wal"));
        using var file = File.OpenWrite(log);
        var pages = (int)(file.Length / PageBytes);
        var chosen = Enumerable.Range(0, pages).Where(_ => random.Next(10) == 0).ToList();
        foreach (var page in chosen)
        {
            file.Seek((long)page * PageBytes, SeekOrigin.Begin);
            file.Write(new byte[PageBytes]);
        }
        return chosen.Count;
    }
}
