using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Api;

public sealed class ConflictRuleTests
{
    private static readonly ClusterSnapshot Empty = Snapshots.Online("a", "b");

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.2", true)]
    [InlineData("10.0.0.9", "10.0.0.2", false)]
    public void Address_ThatAnotherNodeSeesAnswered_IsRefusedUnlessANodeHasIt(string ofA, string ofB, bool isRefused)
    {
        var answers = new Dictionary<string, CheckResponse>
        {
            ["a"] = new() { AllAddresses = { ofA } },
            ["b"] = new() { AllAddresses = { ofB }, TakenAddresses = { ["front"] = "another machine answers" } },
        };

        var objections = ConflictRule.Check(Empty, WithAddress(Empty), answers).Select(one => one.Reason);

        Assert.Equal(isRefused ? ["Resource/front on b: another machine answers"] : [], objections);
    }

    [Fact]
    public void Address_ThatANodeHas_IsStillRefusedForOtherConflicts()
    {
        var answer = new CheckResponse { AllAddresses = { "10.0.0.9" }, Conflicts = { ["front"] = "Pacemaker runs" } };

        Assert.Single(ConflictRule.Check(Empty, WithAddress(Empty), new() { ["a"] = answer }));
    }

    [Fact]
    public void Hosts_AreAskedAboutWhatIsNew_EvenInMaintenance()
    {
        var declared = WithAddress(Empty);

        Assert.Equal("front", Assert.Single(ConflictRule.Declared(Empty, declared)).Name);
        Assert.Empty(ConflictRule.Declared(declared, declared));
        Assert.Single(ConflictRule.Declared(Empty, WithAddress(Empty, ", maintenance: true")));
    }

    [Theory]
    [InlineData("shadow")]
    [InlineData(RivalPacemaker.TakenOver)]
    public void Hosts_AreNotAskedAboutWhatACutOverAdopts(string step)
    {
        var after = WithAddress(Empty).Declare("kind: Cluster\nspec: {}\n"
            + $"metadata: {{ name: cluster, annotations: {{ '{RivalPacemaker.MigrationStep}': {step} }} }}");

        Assert.Empty(ConflictRule.Declared(Empty, after));
    }

    [Theory]
    [InlineData("tgt", "front, disk", true)]
    [InlineData("tgt", "disk, front", false)]
    [InlineData("lio", "front, disk", false)]
    public void TargetOfTgt_AfterItsAddress_IsRefusedOnce(string implementation, string members, bool isRefused)
    {
        var after = WithAddress(Empty)
            .Declare("kind: Resource\nmetadata: { name: disk }\n"
                + $"spec: {{ agent: 'iscsi:target', parameters: {{ implementation: {implementation} }} }}")
            .Declare($"kind: Group\nmetadata: {{ name: san }}\nspec: {{ members: [{members}] }}");

        Assert.Equal(isRefused, TargetRule.Check(Empty, after).Any());
        Assert.Empty(TargetRule.Check(after, after.Resources("other")));
    }

    private static ClusterSnapshot WithAddress(ClusterSnapshot snapshot, string more = "") => snapshot.Declare(
        "kind: Resource\nmetadata: { name: front }\n"
        + $"spec: {{ agent: 'ocf:heartbeat:IPaddr2', parameters: {{ ip: 10.0.0.9 }}{more} }}");
}
