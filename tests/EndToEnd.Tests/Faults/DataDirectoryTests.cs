using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Faults;

/// <summary>A core whose data directory is not what it left says so and takes no part; the others go on.</summary>
public sealed class DataDirectoryTests : ClusterTest
{
    [Fact]
    public async Task Directory_DamagedEmptiedOrOld_IsRefusedAndTheOthersServeOn()
    {
        await using var running = await StartClusterAsync();
        await using var client = await StartPatientClientAsync(running.Lab);
        var core = running[running.Passive].Core;
        var directory = Path.Combine(running.Lab[running.Passive].Home, "disk", "raft");
        var (copy, away) = (directory + ".copy", directory + ".away");

        await core.StopAsync(Cancellation);
        Copy(directory, copy);
        var log = Directory.GetFiles(directory, "*.wal", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).First();
        FlipByte(log);
        await RefusesAsync(Path.GetFileName(log));
        FlipByte(log);
        await JoinsAsync();

        await core.StopAsync(Cancellation);
        Directory.Move(directory, away);
        await core.StartAsync(Cancellation);
        await Eventually.TrueAsync(
            () => File.ReadAllText(core.Log)
                .Contains("previous instance is not verified off", StringComparison.Ordinal),
            "the core waits to rejoin");
        await core.StopAsync(Cancellation);
        Directory.Move(away, directory);
        await JoinsAsync();

        // What was acknowledged since the copy was made is not in it. The leader that it was acknowledged to knows
        // that, and a busy machine may have elected another one.
        bool isRefused;
        do
        {
            var term = await TermAsync();
            await core.StopAsync(Cancellation);
            Directory.Delete(directory, recursive: true);
            Copy(copy, directory);
            isRefused = await RefusesAsync("old copy", unless: async () => await TermAsync() != term);
        }
        while (!isRefused);

        Assert.All(client.Seen(), answer => Assert.True(answer.IsGood, answer.ToLine()));

        async Task<ulong> TermAsync() => (await running.WaitForAsync(status => status.Quorate, "a quorum")).Term;

        async Task<bool> RefusesAsync(string reason, Func<Task<bool>>? unless = null)
        {
            var isRefused = false;
            var before = (await File.ReadAllTextAsync(core.Log, Cancellation)).Length;
            await core.StartAsync(Cancellation);
            await Eventually.TrueAsync(
                async () =>
                {
                    isRefused = await core.ProcessIdAsync(Cancellation) is null
                        && (await File.ReadAllTextAsync(core.Log, Cancellation))[before..].Contains(
                            reason, StringComparison.Ordinal);
                    return isRefused || (unless is not null && await unless());
                },
                $"the core ends and says '{reason}'");
            return isRefused;
        }

        // Others take it for online until they miss it: only a later core than the last one has come back.
        async Task JoinsAsync()
        {
            var last = EpochIn(await running.WaitForAsync(status => status.Quorate, "a quorum"));
            await core.StartAsync(Cancellation);
            await running.WaitForAsync(
                s => EpochIn(s) > last && s.Nodes.All(n => n.State == NodeState.Online)
                    && s.Problems.All(p => p.Code != "MK-CORE-MISSING"),
                "all online with their cores");
        }

        ulong EpochIn(GetStatusResponse status) => status.Nodes.Single(node => node.Name == running.Passive).CoreEpoch;
    }

    private static void FlipByte(string file)
    {
        using var log = File.Open(file, FileMode.Open);
        const int InTheFirstEntries = 300;
        log.Position = InTheFirstEntries;
        var value = log.ReadByte();
        log.Position = InTheFirstEntries;
        log.WriteByte((byte)~value);
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from))
        {
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        }

        foreach (var folder in Directory.GetDirectories(from))
        {
            Copy(folder, Path.Combine(to, Path.GetFileName(folder)));
        }
    }
}
