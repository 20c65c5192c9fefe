using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class RingRuleTests
{
    [Theory]
    [InlineData("hb0 hb1", "hb0", false)]
    [InlineData("hb1", "hb0", true)]
    [InlineData("", "", true)]
    [InlineData("hb1", "new1", false)]
    [InlineData("hb1", "new2", true)]
    public void Deletion_IsRefused_IfNoRingThatWorksIsLeft(string heard, string left, bool isRefused) =>
        Assert.Equal(isRefused, RingRule.Check(With("hb0 hb1"), With(left), heard.Split(' ')) is not null);

    private static ClusterSnapshot With(string rings) => rings.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Aggregate(Snapshots.Online("a", "b"), (snapshot, ring) => snapshot.Declare(
            $"kind: Ring\nmetadata: {{ name: {ring} }}\nspec: {{ addresses: [{{ node: a, address: 10.0.{ring[^1]}.1 }}] }}"));
}
