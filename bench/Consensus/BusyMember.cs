using System.Diagnostics;

namespace Microkernel.Consensus.Bench;

/// <summary>
/// One member in a process of its own, with the core's times. It writes steadily, and tells on each line of input what
/// it saw since the last: its term, the longest silence of the leader, proposals done and failed, and the slowest.
/// </summary>
internal static class BusyMember
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    public static async Task RunAsync(string directory, ulong id, string[] addresses)
    {
        var peers = addresses.Select((address, i) => new RaftPeer((ulong)i + 1, $"node{i + 1}", [address]));
        var options = BenchCluster.Options(directory, id, peers);
        options.ElectionTicks = 8;
        options.RequestTimeout = TimeSpan.FromSeconds(5);
        HeardTransport heard = null!;
        var (member, _) = await BenchCluster.StartOnTcpAsync(
            options, new BenchMachine(), transport => heard = new HeardTransport(transport));
        member.StatusChanged += status =>
        {
            if (status.Role != Protocol.RaftRole.Follower)
            {
                heard.Forget();
            }
        };
        var proposals = new Proposals(member);
        _ = Task.Run(proposals.RunAsync);
        while (await Console.In.ReadLineAsync() is not null)
        {
            var status = member.Status;
            var (done, failed, slowest) = proposals.Take();
            Console.WriteLine(
                $"{status.Term} {heard.TakeLongestSilence().TotalMilliseconds:F0} {done} {failed} {slowest.TotalMilliseconds:F0}");
        }
    }

    private sealed class Proposals(RaftMember member)
    {
        private readonly Lock _lock = new();
        private (int Done, int Failed, TimeSpan Slowest) _seen;

        public (int Done, int Failed, TimeSpan Slowest) Take()
        {
            lock (_lock)
            {
                var seen = _seen;
                _seen = default;
                return seen;
            }
        }

        public async Task RunAsync()
        {
            while (true)
            {
                var started = Stopwatch.GetTimestamp();
                var isDone = true;
                try
                {
                    await member.ProposeAsync(new byte[64], CancellationToken.None);
                }
                catch (ProposalException)
                {
                    isDone = false;
                }

                var took = Stopwatch.GetElapsedTime(started);
                lock (_lock)
                {
                    _seen = (_seen.Done + (isDone ? 1 : 0), _seen.Failed + (isDone ? 0 : 1),
                        took > _seen.Slowest ? took : _seen.Slowest);
                }

                await Task.Delay(Pause);
            }
        }
    }
}
