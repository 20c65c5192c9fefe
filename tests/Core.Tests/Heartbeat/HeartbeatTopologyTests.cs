using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Heartbeat;

public sealed class HeartbeatTopologyTests
{
    [Theory]
    [InlineData(8)]
    [InlineData(64)]
    public void Peers_AreMutual_AndFewForAllButTheLeader(int count)
    {
        var snapshot = Cluster(count);
        snapshot = snapshot with
        {
            Members = snapshot.Members.SetItem("n8", new MemberRecord { State = MemberState.Offline }),
        };

        var peers = snapshot.Reports.Keys.ToDictionary(node => node, node => PeersOf(snapshot, node)!);

        Assert.All(peers, one => Assert.All(one.Value, other => Assert.Contains(one.Key, peers[other])));
        Assert.All(peers, one => Assert.InRange(one.Value.Count, 1, one.Key == "n1" ? 63 : Votes(one.Key) ? 8 : 3));
        Assert.Equal(count - 1, peers["n1"].Count);
        Assert.Equal(["n1"], peers["n8"]);
    }

    [Fact]
    public void Observers_Of64_AreNoNeighboursByNumber() => Assert.All(
        Enumerable.Range(1, 64),
        number => Assert.Equal(2, HeartbeatTopology.ObserversOf(Cluster(64), $"n{number}")
            .Count(other => Math.Abs(int.Parse(other[1..], provider: null) - number) > 16)));

    [Fact]
    public void SevenNodes_AllHearEachOther() => Assert.Null(PeersOf(Cluster(7), "n7"));

    [Fact]
    public void Voters_OfTwentyNodes_AreSeven() => Assert.Equal(7, ClusterSize.VotersOf(Cluster(20), 20));

    private static bool Votes(string node) => int.Parse(node[1..], provider: null) <= 7;

    private static IReadOnlySet<string>? PeersOf(ClusterSnapshot snapshot, string node) =>
        HeartbeatTopology.PeersOf(snapshot, node, Votes);

    private static ClusterSnapshot Cluster(int count) => Enumerable.Range(1, count).Aggregate(
        ClusterSnapshot.Empty with { Leader = new LeaderRecord { Node = "n1" } },
        (snapshot, id) => snapshot.Declare($"n{id}", found => found.Node = new NodeSpec { Id = (uint)id }) with
        {
            Reports = snapshot.Reports.SetItem($"n{id}", new NodeReport()),
        });
}
