using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace Microkernel.Consensus.Bench.Reference;

/// <summary>
/// One member in a process of its own, of our consensus or of DotNext's. It writes what it is told on its standard
/// input, and reports what it has applied. A line that begins with process ids has them killed, itself last, as soon as
/// the write is acknowledged: nobody gets the time to do what it should have done before.
/// </summary>
internal static class Keeper
{
    public static async Task RunAsync(string engine, string directory, int id, string[] addresses)
    {
        var (isLeader, propose) = engine == Durability.DotNext
            ? await StartDotNextAsync(directory, id, addresses)
            : await StartOwnAsync(directory, id, addresses);
        _ = Task.Run(async () =>
        {
            while (!isLeader())
            {
                await Task.Delay(10);
            }

            Write("leads");
        });
        while (await Console.In.ReadLineAsync() is { } line)
        {
            var words = line.Split(' ');
            await propose(Encoding.UTF8.GetBytes(words[^1]));
            foreach (var process in words[..^1])
            {
                Process.GetProcessById(int.Parse(process, CultureInfo.InvariantCulture)).Kill();
            }

            Write($"acknowledged {line}");
        }
    }

    private static async Task<(Func<bool> IsLeader, Func<byte[], Task> Propose)> StartDotNextAsync(
        string directory, int id, string[] addresses)
    {
        var member = await DotNextMember.StartAsync(
            directory, id, addresses, payload => Write($"applied {Encoding.UTF8.GetString(payload)}"));
        return (() => member.IsLeader, command => member.ProposeAsync(command));
    }

    private static async Task<(Func<bool> IsLeader, Func<byte[], Task> Propose)> StartOwnAsync(
        string directory, int id, string[] addresses)
    {
        var peers = addresses.Select((address, i) => new RaftPeer((ulong)i + 1, $"node{i + 1}", [address]));
        var (member, _) = await BenchCluster.StartOnTcpAsync(
            BenchCluster.Options(directory, (ulong)id, peers),
            new BenchMachine(command => Write($"applied {Encoding.UTF8.GetString(command.Span)}")));
        return (() => member.Status.IsQuorateLeader, command => member.ProposeAsync(command, default));
    }

    private static void Write(string line)
    {
        lock (Console.Out)
        {
            Console.Out.WriteLine(line);
            Console.Out.Flush();
        }
    }
}
