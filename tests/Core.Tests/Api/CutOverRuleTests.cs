using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class CutOverRuleTests
{
    private const string Held = "maintenance: true, fencingEnabled: false";

    [Theory]
    [InlineData("shadow", "fencingEnabled: false", true, "maintenance of the cluster")]
    [InlineData("shadow", "maintenance: true", true, "enable fencing")]
    [InlineData("shadow", Held, false, "maintenance of db")]
    [InlineData("none", Held, true, "erase the record")]
    public void Shadow_ThatWouldAct_IsARisk(string step, string spec, bool isHeld, string reason)
    {
        var objection = CutOverRule.Check(At("shadow", Held, true), At(step, spec, isHeld));

        Assert.True(objection?.IsRisk);
        Assert.Contains(reason, objection?.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shadow", "paused", Held + ", stickiness: 5", true)]
    [InlineData("adopted", "taken-over", "", false)]
    [InlineData("taken-over", "none", "", false)]
    public void Steps_AndWhatFollowsTheTakeOver_AreAdmitted(string from, string to, string spec, bool isHeld) =>
        Assert.Null(CutOverRule.Check(At(from, Held, true), At(to, spec, isHeld)));

    private static ClusterSnapshot At(string step, string spec, bool isHeld) => Snapshots.Online("a").Declare($$"""
        { kind: Cluster, metadata: { name: cluster, annotations: { migrate/step: {{step}} } }, spec: { {{spec}} } }
        """).Declare("db", db => db.Resource = new() { Agent = "lsb:db", Maintenance = isHeld });
}
