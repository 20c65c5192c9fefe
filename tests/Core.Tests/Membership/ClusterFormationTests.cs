using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Membership;

public class ClusterFormationTests
{
    [Fact]
    public void Waits_NotWanted_Never() => Assert.False(ClusterFormation.Waits(Cluster(waitForAll: false, "a")));

    [Fact]
    public void Waits_FreshCluster_UntilAllMembersWereThereAtOneTime()
    {
        var fresh = Cluster(waitForAll: true, "a", "b");
        Assert.True(ClusterFormation.Waits(fresh));
        Assert.Equal(["c"], ClusterFormation.Missing(fresh));
        Assert.Null(ClusterFormation.Next(fresh));

        var whole = Cluster(waitForAll: true, "a", "b", "c");
        Assert.False(ClusterFormation.Waits(whole));
        Assert.Equal(["a", "b", "c"], ClusterFormation.Next(whole)!.Boots.Keys.Order());
    }

    [Fact]
    public void Waits_NodeLostAfterTheClusterWasWhole_GoesOn()
    {
        var whole = Whole();

        Assert.False(ClusterFormation.Waits(Lost(whole, "c")));
        Assert.False(ClusterFormation.Waits(Lost(Lost(whole, "c"), "b")));
    }

    [Fact]
    public void Waits_AllHostsWereOff_WaitsAnew()
    {
        var boots = Booted(Booted(Whole(), "a", "a2"), "b", "b2");
        boots = Lost(boots, "c");

        Assert.True(ClusterFormation.Waits(boots));
        Assert.Equal(["c"], ClusterFormation.Missing(boots));
        Assert.False(ClusterFormation.Waits(Booted(boots, "c", "c2")));
    }

    /// <summary>
    /// Found end to end: the records of before the blackout had the cluster whole as soon as it had a leader.
    /// </summary>
    [Fact]
    public void Unmet_LeadersHostWasOff_AreAllThatWereOnline()
    {
        Assert.Equal(["a", "b", "c"], ClusterFormation.Unmet(Whole(), "a", "a2").Order());
        Assert.Empty(ClusterFormation.Unmet(Whole(), "a", Whole().Formation!.Boots["a"]));
    }

    [Fact]
    public void Waits_OneHostAfterTheOtherBooted_GoesOn()
    {
        var snapshot = Whole();
        foreach (var node in (string[])["a", "b", "c"])
        {
            snapshot = Booted(snapshot, node, node + "2");
            Assert.False(ClusterFormation.Waits(snapshot));
            snapshot = snapshot with { Formation = ClusterFormation.Next(snapshot) ?? snapshot.Formation };
        }

        Assert.False(ClusterFormation.Waits(Lost(Lost(snapshot, "a"), "b")));
    }

    /// <summary>An operator's word, or a device's, that a node is off.</summary>
    [Fact]
    public void Waits_MissingNodeIsSurelyOff_GoesOn()
    {
        var fresh = Cluster(waitForAll: true, "a", "b");

        Assert.False(ClusterFormation.Waits(fresh with
        {
            Members = fresh.Members.SetItem("c", new MemberRecord { State = MemberState.Offline }),
        }));
    }

    [Fact]
    public void Next_RecordedAsItIs_IsNothing() => Assert.Null(ClusterFormation.Next(Whole()));

    private static ClusterSnapshot Whole()
    {
        var whole = Cluster(waitForAll: true, "a", "b", "c");
        return whole with { Formation = ClusterFormation.Next(whole) };
    }

    private static ClusterSnapshot Cluster(bool waitForAll, params string[] present)
    {
        var snapshot = ClusterSnapshot.Empty.Declared(new Object
        {
            Metadata = new ObjectMeta { Name = "cluster" },
            Cluster = new ClusterSpec { WaitForAll = waitForAll },
        });
        foreach (var node in (string[])["a", "b", "c", "w"])
        {
            var role = node == "w" ? NodeRole.Witness : NodeRole.Member;
            snapshot = snapshot.Declared(
                new Object { Metadata = new ObjectMeta { Name = node }, Node = new NodeSpec { Role = role } });
        }
        return present.Aggregate(snapshot, (made, node) => Booted(made, node, node + "1"));
    }

    private static ClusterSnapshot Booted(ClusterSnapshot snapshot, string node, string boot) => snapshot with
    {
        Members = snapshot.Members.SetItem(
            node, new MemberRecord { State = MemberState.Online, Incarnation = $"core of {boot}" }),
        Reports = snapshot.Reports.SetItem(node, new NodeReport { Incarnation = $"core of {boot}", BootId = boot }),
    };

    private static ClusterSnapshot Lost(ClusterSnapshot snapshot, string node) => snapshot with
    {
        Members = snapshot.Members.SetItem(
            node, new MemberRecord(snapshot.Members[node]) { State = MemberState.Unclean }),
    };
}
