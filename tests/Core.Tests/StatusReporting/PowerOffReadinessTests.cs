using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>When a host that shuts down need not wait any longer.</summary>
public class PowerOffReadinessTests
{
    private readonly ManualQuorum _quorum = new() { Leader = "a" };

    [Fact]
    public void LastHost_Leads_MayBeSwitchedOffWhenItHasRecordedThatItLeft()
    {
        Assert.False(
            IsHarmless(Hosts(("a", Leave: true, MemberState.Online), ("b", Leave: true, MemberState.Offline)), "a"));
        Assert.True(
            IsHarmless(Hosts(("a", Leave: true, MemberState.Offline), ("b", Leave: true, MemberState.Offline)), "a"));
    }

    [Fact]
    public void Leader_OtherHostIsThere_HandsOverFirst() =>
        Assert.False(
            IsHarmless(Hosts(("a", Leave: true, MemberState.Online), ("b", Leave: false, MemberState.Online)), "a"));

    [Fact]
    public void Host_StillRunsSomething_MustNotBeSwitchedOff()
    {
        var hosts = Hosts(("a", Leave: true, MemberState.Online));
        hosts = hosts with
        {
            Resources = hosts.Resources.SetItem(
                new ResourceOnNode("a", "db"), new ResourceRecord { State = RecordedState.Started }),
        };

        Assert.False(IsHarmless(hosts, "a"));
    }

    [Fact]
    public void Host_LeftButItsVoteIsNeeded_WaitsUntilTheOtherCanDecideAlone()
    {
        var hosts = Hosts(("a", Leave: false, MemberState.Online), ("b", Leave: true, MemberState.Offline));
        _quorum.Needed = "b";
        Assert.False(IsHarmless(hosts, "b"));

        _quorum.Needed = null;
        Assert.True(IsHarmless(hosts, "b"));
    }

    [Fact]
    public void HostWithoutQuorum_MayBeSwitchedOffWhenItHasStoppedWhatItCanAndNoElectionIsUnderWay()
    {
        var hosts = Hosts(("a", Leave: true, MemberState.Online), ("b", Leave: true, MemberState.Online));
        var minute = TimeSpan.FromMinutes(1);

        Assert.True(PowerOffReadiness.IsHarmlessAlone(hosts, "a", [], minute));
        Assert.True(PowerOffReadiness.IsHarmlessAlone(
            hosts, "a", [("db", new ResourceRecord { State = RecordedState.StopFailed })], minute));
        Assert.False(PowerOffReadiness.IsHarmlessAlone(
            hosts, "a", [("db", new ResourceRecord { State = RecordedState.Started })], minute));
        Assert.False(PowerOffReadiness.IsHarmlessAlone(hosts, "a", [], TimeSpan.FromSeconds(1)));
    }

    [Fact]
    public void Host_InService_IsMissed() =>
        Assert.False(IsHarmless(Hosts(("a", Leave: false, MemberState.Online)), "a"));

    private bool IsHarmless(ClusterSnapshot hosts, string node) => PowerOffReadiness.IsHarmless(hosts, node, _quorum);

    private static ClusterSnapshot Hosts(params (string Name, bool Leave, MemberState State)[] hosts)
    {
        var snapshot = ClusterSnapshot.Empty;
        foreach (var (name, leave, state) in hosts)
        {
            var node = new Object { Metadata = new ObjectMeta { Name = name }, Node = new NodeSpec { Leave = leave } };
            snapshot = snapshot with
            {
                Objects = snapshot.Objects.Add(ObjectCodec.Key(node), node),
                Members = snapshot.Members.SetItem(name, new MemberRecord { State = state }),
            };
        }

        return snapshot;
    }
}
