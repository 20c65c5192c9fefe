using Microkernel.Kernel.ProcessGroups;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.ProcessGroups;

/// <summary>Who is taken out of a group without having left: only who can write no more.</summary>
public sealed class GroupEvictionPolicyTests
{
    [Fact]
    public void Member_Silent_Stays() => Assert.Empty(Losses(MemberState.Unclean));

    [Fact]
    public void Member_ThatLeftTheClusterInOrder_Stays() => Assert.Empty(Losses(MemberState.Offline));

    [Fact]
    public void Member_ProvenOff_IsLost() =>
        Assert.Equal(["b"], Losses(MemberState.Offline, new FenceProof { Device = "power" }));

    [Fact]
    public void Member_ThatHasBootedSince_IsLost() =>
        Assert.Equal(["b"], Losses(MemberState.Online, reported: "boot-2"));

    [Fact]
    public void Member_TakenOutOfTheCluster_IsLost() =>
        Assert.Equal(["b"], GroupEvictionPolicy.Find(Group).Select(loss => loss.Member.Node));

    private static ClusterSnapshot Group { get; } = ClusterSnapshot.Empty with
    {
        Groups = ClusterSnapshot.Empty.Groups.SetItem(
            "locks", new GroupRecord { Members = { new GroupMemberRecord { Node = "b", Boot = "boot-1", Id = 1 } } }),
    };

    private static IEnumerable<string> Losses(MemberState state, FenceProof? proof = null, string reported = "boot-1")
    {
        var snapshot = Group with
        {
            Members = Group.Members.SetItem("b", new MemberRecord { State = state, Proof = proof }),
            Reports = Group.Reports.SetItem("b", new NodeReport { BootId = reported, Incarnation = "b1" }),
        };
        return GroupEvictionPolicy.Find(snapshot).Select(loss => loss.Member.Node);
    }
}
