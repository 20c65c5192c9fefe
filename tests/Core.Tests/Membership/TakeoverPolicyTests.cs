using Google.Protobuf;
using Microkernel.Consensus;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Core.Tests.Membership;

public sealed class TakeoverPolicyTests
{
    private static readonly PeerChange Heard = new() { State = PeerState.Heard, CoreAttached = true };

    private static readonly NodeEvidence Silent = new(ClusterSnapshot.Empty, "b")
    {
        Peer = new PeerChange { State = PeerState.Silent },
        Listening = TimeSpan.FromMinutes(1),
        SinceAnswer = TimeSpan.FromSeconds(10),
    };

    private static readonly TakeoverInput Lost = new(
        new RaftStatus { Id = 1, Voters = [1, 2], MayTakeOver = true }, "a", Silent, Apart: TimeSpan.FromSeconds(1));

    [Fact]
    public void Other_Silent_IsLostAndFenced()
    {
        Assert.NotNull(TakeoverPolicy.Loss(Lost));
        Assert.Null(TakeoverPolicy.Objection(Lost));
    }

    [Fact]
    public void Other_OfThreeVoters_IsNone() =>
        Assert.Null(TakeoverPolicy.Other(Lost.Status with { Voters = [1, 2, 3] }));

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, 2UL)]
    public void Other_OfASoleVoter_IsWhomItWaitsFor(bool waits, object? other) => Assert.Equal(
        (ulong?)other,
        TakeoverPolicy.Other(Lost.Status with { Voters = [1], Learners = [2], IsWaitingForOthers = waits }));

    [Theory]
    [InlineData(1UL, true)]
    [InlineData(2UL, false)]
    public void HasAll_WhileASecondVoterComesBack_OnlyTheOneInBothSets(ulong self, bool hasAll) =>
        Assert.Equal(hasAll, TakeoverPolicy.HasAll(Lost.Status with { Id = self, OutgoingVoters = [1] }));

    [Fact]
    public void Objection_OnlyALearner_MayLackEntries() => Objects(
        "no vote", Lost with { Status = Lost.Status with { Voters = [2], Learners = [1] } });

    [Fact]
    public void Objection_FreshlyBooted_WaitsForTheOther() => Objects(
        "not met b", Lost with { Status = Lost.Status with { MayTakeOver = false } });

    [Fact]
    public void Objection_OwnDiskStuck_StaysAway() => Objects(
        "disk does not answer", Lost with { Status = Lost.Status with { IsDiskStalled = true } });

    [Fact]
    public void Objection_Witness_FencesNobody() => Objects(
        "witness", Lost with { Status = Lost.Status with { Members = [new RaftPeer(1, "a", [], true)] } });

    [Theory]
    [InlineData("Cluster", "cluster", "fencingEnabled: false", "switched off")]
    [InlineData("Cluster", "cluster", "maintenance: true", "maintenance")]
    [InlineData("Node", "b", "maintenance: true", "maintenance")]
    [InlineData("Node", "a", "leave: true", "shut down")]
    public void Objection_WhatHoldsALeaderBack_HoldsOneOfTwoBackButNotAnOperator(
        string kind, string name, string spec, string expected)
    {
        var declared = ManifestReader.Read($"kind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}")
            .Single().Object;
        var snapshot = ClusterSnapshot.Empty.With(ObjectCodec.Key(declared), declared.ToByteString(), 1);
        var input = With(Silent with { Snapshot = snapshot });

        Objects(expected, input);
        Assert.Null(TakeoverPolicy.Obstacle(input));
    }

    [Fact]
    public void Loss_Quorum_IsNone() =>
        Assert.Null(TakeoverPolicy.Loss(Lost with { Status = Lost.Status with { HasQuorum = true } }));

    [Fact]
    public void Loss_CoreAnswered_IsNone() =>
        Assert.Null(TakeoverPolicy.Loss(With(Silent with { SinceAnswer = TimeSpan.FromMilliseconds(100) })));

    [Theory]
    [InlineData(0.6, false)]
    [InlineData(2, true)]
    public void Loss_NeverHeard_TheDriverIsGivenTime(double listening, bool isLost) => Assert.Equal(
        isLost,
        TakeoverPolicy.Loss(With(Silent with { Peer = null, Listening = TimeSpan.FromSeconds(listening) }))
            is not null);

    [Fact]
    public void Loss_NoHeartbeatDriver_TakesTheCoreTimeout() =>
        IsLostAfter(30, With(Silent with { Peer = null, Listening = null }));

    [Fact]
    public void Loss_LeftAndKeptItsVote_TakesTheCoreTimeout() =>
        IsLostAfter(30, With(Silent with { Peer = new PeerChange { State = PeerState.Left } }, self: "c"));

    [Fact]
    public void Loss_HeardWithoutItsCore_TakesTheCoreTimeout() =>
        IsLostAfter(30, With(Silent with { Peer = new PeerChange { State = PeerState.Heard } }, self: "c"));

    [Fact]
    public void Loss_BothCoresLive_BothBeginTheirTurnsTogether()
    {
        IsLostAfter(30, With(Silent with { Peer = Heard }));
        IsLostAfter(30, With(Silent with { Node = "a", Peer = Heard }, self: "b"));
    }

    private static void IsLostAfter(int seconds, TakeoverInput input)
    {
        Assert.Null(TakeoverPolicy.Loss(input with { Apart = TimeSpan.FromSeconds(seconds - 1) }));
        Assert.NotNull(TakeoverPolicy.Loss(input with { Apart = TimeSpan.FromSeconds(seconds) }));
    }

    private static void Objects(string expected, TakeoverInput input) =>
        Assert.Contains(expected, TakeoverPolicy.Objection(input) ?? "nothing", StringComparison.Ordinal);

    private static TakeoverInput With(NodeEvidence evidence, string self = "a") =>
        Lost with { Evidence = evidence, Self = self };
}
