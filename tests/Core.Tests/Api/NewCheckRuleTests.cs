using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;

namespace Microkernel.Core.Tests.Api;

public sealed class NewCheckRuleTests
{
    private readonly ClusterSnapshot _serving = Snapshots.Online("a", "b").Resources("front").Run("a", "front");

    [Theory]
    [InlineData("0", true)]
    [InlineData("1", false)]
    public void Ban_ByACheck_IsRefusedUnlessItPassesSomewhere(string result, bool isRefused)
    {
        var before = Checked(_serving).Attribute("a", "health", "0").Attribute("b", "health", result);

        Assert.Equal(isRefused, NewCheckRule.Check(before, Tied(before)).Any());
        Assert.Empty(NewCheckRule.Check(Tied(before), Tied(before).Resources("other")));
    }

    [Fact]
    public void Check_DeclaredWithItsBan_IsRefusedOnlyForWhatRuns()
    {
        var idle = Snapshots.Online("a").Resources("front");

        Assert.NotEmpty(NewCheckRule.Check(_serving, Tied(Checked(_serving))));
        Assert.Empty(NewCheckRule.Check(idle, Tied(Checked(idle))));
    }

    [Fact]
    public void Address_ThatWasDeletedAndHasNotStoppedYet_CanBeCreatedAgain()
    {
        var deleted = _serving with { Objects = Snapshots.Online("a", "b").Objects };

        Assert.Empty(NewCheckRule.Check(deleted, Tied(Checked(deleted.Resources("front")))));
    }

    [Fact]
    public void Check_WithAnotherAgent_CountsAsNew()
    {
        var before = Tied(Checked(_serving)).Attribute("a", "health", "1");

        Assert.NotEmpty(NewCheckRule.Check(before, Checked(before, "check:port")));
    }

    private static ClusterSnapshot Checked(ClusterSnapshot snapshot, string agent = "check:url") =>
        snapshot.Declare("health", check => check.Resource = HostCheck.Monitored(agent, 2, 20));

    private static ClusterSnapshot Tied(ClusterSnapshot snapshot) =>
        snapshot.Declare("health-passes", ban => ban.Location = HostCheck.Requirement("front", "health"));
}
