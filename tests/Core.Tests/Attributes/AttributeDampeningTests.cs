using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Attributes;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Attributes;

public class AttributeDampeningTests
{
    private static readonly TimeSpan Dampening = TimeSpan.FromSeconds(5);

    [Fact]
    public void Change_SeenByOneNodeFirst_CountsWhenTheOthersHaveHadTime()
    {
        var dampening = new AttributeDampening();
        var both = Snapshots.Online("a", "b")
            .Attribute("a", "pingd", "1000", Dampening).Attribute("b", "pingd", "1000", Dampening);
        Assert.Equal("1000", dampening.Settle(both, TimeSpan.Zero)["a"]["pingd"]);

        var first = both.Attribute("a", "pingd", "0", Dampening);
        Assert.Equal("1000", dampening.Settle(first, TimeSpan.FromSeconds(10))["a"]["pingd"]);
        var second = first.Attribute("b", "pingd", "0", Dampening);
        Assert.Equal("1000", dampening.Settle(second, TimeSpan.FromSeconds(13))["b"]["pingd"]);

        var settled = dampening.Settle(second, TimeSpan.FromSeconds(15));
        Assert.Equal(("0", "0"), (settled["a"]["pingd"], settled["b"]["pingd"]));
    }

    [Fact]
    public void FirstValue_IsHeldBack_UntilAnEditThatWasAdmittedWithIt()
    {
        var dampening = new AttributeDampening();
        var none = Snapshots.Online("a");
        dampening.Settle(none, TimeSpan.Zero);
        var reported = none.Attribute("a", "pingd", "1000", Dampening);
        Assert.Empty(dampening.Settle(reported, TimeSpan.FromSeconds(1)));

        var edited = dampening.Settle(reported.Resources("db"), TimeSpan.FromSeconds(2));

        Assert.Equal("1000", edited["a"]["pingd"]);
    }

    [Fact]
    public void Change_WithoutDampening_CountsAtOnce()
    {
        var dampening = new AttributeDampening();
        var before = Snapshots.Online("a").Attribute("a", "promotion:db", "5");
        dampening.Settle(before, TimeSpan.Zero);

        Assert.Equal(
            "10", dampening.Settle(before.Attribute("a", "promotion:db", "10"), TimeSpan.Zero)["a"]["promotion:db"]);
    }

    [Fact]
    public void Told_OfANodeThatIsOff_MeansNothing()
    {
        var snapshot = Snapshots.Online("a").Attribute("a", "pingd", "1").Member("a", MemberState.Offline);

        Assert.Empty(new AttributeDampening().Settle(snapshot, TimeSpan.Zero));
    }
}
