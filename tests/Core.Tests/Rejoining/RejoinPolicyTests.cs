using Microkernel.Api.StatusReporting;
using Microkernel.Consensus;
using Microkernel.Core.Tests.State;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using NodeState = Microkernel.V1.NodeState;

namespace Microkernel.Core.Tests.Rejoining;

public sealed class RejoinPolicyTests
{
    private static readonly RaftPeer Former = new(2, "b", []) { StorageId = 7 };

    [Theory]
    [InlineData(MemberState.Online, "its previous instance is not verified off")]
    [InlineData(MemberState.Unclean, "its previous instance is not verified off")]
    [InlineData(MemberState.Unspecified, "its previous instance is not verified off")]
    [InlineData(MemberState.Offline, null)]
    public void Obstacle_FormerSelfIsSilent_OnlyOfflineWillDo(MemberState state, string? obstacle) =>
        Assert.Equal(obstacle, RejoinPolicy.Obstacle(With(state), "b", Former, TimeSpan.FromHours(1), false));

    [Fact]
    public void Obstacle_FormerSelfHasLeftAndStillAnswers_KeepsItsMember() => Assert.Equal(
        "its previous instance still answers",
        RejoinPolicy.Obstacle(With(MemberState.Offline), "b", Former, TimeSpan.FromSeconds(1), false));

    [Fact]
    public void Obstacle_SlowFenceActionMayStillHit_Waits() => Assert.Equal(
        "its previous instance is being fenced",
        RejoinPolicy.Obstacle(With(MemberState.Offline), "b", Former, null, true));

    [Theory]
    [InlineData(0ul, true)]
    [InlineData(7ul, false)]
    public void Obstacle_NodeNeverReported_NeedsNoProofUnlessItsMemberWasHeard(ulong storage, bool mayJoin) =>
        Assert.Equal(mayJoin, RejoinPolicy.Obstacle(
            ClusterSnapshot.Empty, "b", Former with { StorageId = storage }, null, false) is null);

    [Fact]
    public void Formation_WaitsForAll_NotForAHostThatWaitsToRejoin()
    {
        var snapshot = With(MemberState.Unspecified);
        Assert.Equal(["b"], ClusterFormation.Missing(snapshot));

        snapshot.Reports["a"].WaitingHosts["b"] = "why";

        Assert.Empty(ClusterFormation.Missing(snapshot));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Status_HostWaits_NamesTheCauseAndDoesNotAskForPower(bool hasQuorum)
    {
        var snapshot = With(MemberState.Offline);
        snapshot.Reports["a"].WaitingHosts["b"] = "why";
        var status = new GetStatusResponse
        {
            Node = "a",
            Leader = "a",
            Quorate = hasQuorum,
            Nodes = { new NodeStatus { Name = "b", State = NodeState.Offline } },
        };

        var problem = Assert.Single(ProblemFinder.Find(status, snapshot, _ => null), one => one.About.Name == "b");

        Assert.Equal("b came back with an empty data directory, and waits to rejoin: why.", problem.Message);
    }

    [Theory]
    [InlineData(false, "MK-NODE-OFFLINE")]
    [InlineData(true, "MK-WITNESS-LOST")]
    public void Status_HostMissedARestore_WarnsOfItsOldLog(bool isWitness, string code)
    {
        var snapshot = With(MemberState.Offline);
        snapshot.Members["b"].Incarnation = "restored";
        snapshot = snapshot with { Reports = snapshot.Reports.Remove("b") };
        var status = new GetStatusResponse
        {
            Nodes = { new NodeStatus { Name = "b", State = NodeState.Offline, Witness = isWitness } },
        };

        var problem = Assert.Single(ProblemFinder.Find(status, snapshot, _ => null), one => one.About.Name == "b");

        Assert.Equal(code, problem.Code);
        Assert.StartsWith("It may still have the old cluster's log", problem.Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task WaitingHost_StopsAsking_IsNoLongerReported()
    {
        var time = new ManualTime();
        await using var state = await TestState.StartAsync();
        var waiting = new WaitingHosts(state.Context, time);
        waiting.Record("off", "why");
        waiting.Record("on", "why");
        await state.Context.InvokeAsync(() => time.Advance(WaitingHosts.Memory / 2));
        waiting.Record("on", "why");

        await state.Context.InvokeAsync(() => time.Advance(WaitingHosts.Memory / 2));

        var report = new NodeReport();
        await state.Context.InvokeAsync(() => waiting.AddTo(report));
        Assert.Equal(["on"], report.WaitingHosts.Keys);
    }

    private static ClusterSnapshot With(MemberState state)
    {
        var snapshot = Snapshots.Online("a", "b").Member("b", state);
        return snapshot with { Leader = new LeaderRecord { Node = "a" } };
    }
}
