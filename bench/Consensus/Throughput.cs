using System.Diagnostics;
using System.Globalization;
using Microkernel.Consensus.Bench.Reference;

namespace Microkernel.Consensus.Bench;

/// <summary>Closed-loop load on the leader: each client has one proposal of 256 bytes on its way.</summary>
internal static class Throughput
{
    private static readonly byte[] Command = new byte[256];

    public static async Task RunAsync(string directory, int seconds)
    {
        Console.WriteLine("| members | over | clients | entries/s | p50 ms | p99 ms | bytes allocated per entry |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- | --- |");
        foreach (var members in (int[])[1, 3, 5])
        {
            foreach (var overTcp in members == 1 ? (bool[])[false] : [false, true])
            {
                var at = Path.Combine(directory, $"throughput-{members}-{overTcp}");
                await using (var cluster = new BenchCluster(at, members, overTcp))
                {
                    await cluster.StartAsync();
                    var leader = await cluster.LeaderAsync();
                    var propose = async () => { await leader.ProposeAsync(Command, CancellationToken.None); };
                    await LoadAsync(propose, 64, TimeSpan.FromSeconds(2));
                    foreach (var clients in (int[])[1, 64])
                    {
                        await ReportAsync(
                            propose, members, overTcp ? "TCP" : "memory", clients, TimeSpan.FromSeconds(seconds));
                    }
                }

                Directory.Delete(at, recursive: true);
            }
        }

        await RunDotNextAsync(Path.Combine(directory, "throughput-dotnext"), seconds);
        Console.WriteLine();
    }

    /// <summary>The same entries through the library that a .NET developer would pick.</summary>
    private static async Task RunDotNextAsync(string directory, int seconds)
    {
        var addresses = Enumerable.Range(0, 3).Select(_ => $"127.0.0.1:{BenchCluster.FreePort()}").ToList();
        var members = await Task.WhenAll(Enumerable.Range(1, 3).Select(number => DotNextMember.StartAsync(
            Path.Combine(directory, $"node{number}"), number, addresses, _ => { })));
        while (!Array.Exists(members, one => one.IsLeader))
        {
            await Task.Delay(10);
        }

        var leader = members.First(one => one.IsLeader);
        await LoadAsync(() => leader.ProposeAsync(Command), 64, TimeSpan.FromSeconds(2));
        foreach (var clients in (int[])[1, 64])
        {
            await ReportAsync(
                () => leader.ProposeAsync(Command), 3, "TCP, DotNext", clients, TimeSpan.FromSeconds(seconds));
        }

        foreach (var member in members)
        {
            await member.DisposeAsync();
        }

        Directory.Delete(directory, recursive: true);
    }

    private static async Task ReportAsync(Func<Task> propose, int members, string over, int clients, TimeSpan time)
    {
        var allocated = GC.GetTotalAllocatedBytes();
        var started = Stopwatch.GetTimestamp();
        var times = await LoadAsync(propose, clients, time);
        var elapsed = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var perEntry = (GC.GetTotalAllocatedBytes() - allocated) / Math.Max(1, times.Count);
        times.Sort();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {members} | {over} | {clients} | {times.Count / elapsed:F0} "
            + $"| {times[times.Count / 2]:F2} | {times[times.Count * 99 / 100]:F2} | {perEntry} |"));
    }

    private static async Task<List<double>> LoadAsync(Func<Task> propose, int clients, TimeSpan time)
    {
        using var end = new CancellationTokenSource(time);
        var times = await Task.WhenAll(Enumerable.Range(0, clients).Select(_ => Task.Run(async () =>
        {
            var own = new List<double>(10_000);
            while (!end.IsCancellationRequested)
            {
                var started = Stopwatch.GetTimestamp();
                await propose();
                own.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
            }

            return own;
        })));
        return [.. times.SelectMany(one => one)];
    }
}
