using Microkernel.Model;

namespace Microkernel.Core.Tests.Api;

public sealed class HoldsTests
{
    [Fact]
    public void Hold_ThatAnEarlierVersionStoredWithoutAnOwner_OutlastsSilentManifests() =>
        Assert.True(Apply(Node(), Apply(Node(), Node(standby: true))).Node.Standby);

    [Fact]
    public void Hold_WithoutAnOwner_EndsWithAManifestThatSaysSo()
    {
        var manifest = Node();
        manifest.Metadata.EndedHolds.Add("standby");

        Assert.False(Apply(manifest, Node(standby: true)).Node.Standby);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Hold_ThatAManifestHasSet_EndsWithOneThatLeavesItOut(bool isNew)
    {
        var held = Apply(Node(standby: true), Apply(Node(standby: true), isNew ? null : Node()));

        Assert.False(Apply(Node(), held).Node.Standby);
    }

    [Fact]
    public void Hold_OfAManifestThatACommandHasRepeated_OutlastsSilentManifests()
    {
        var stored = Apply(Node(standby: true), null);
        var edited = new V1.Object(stored) { Metadata = { Revision = 1 } };
        Holds.TakeOver(edited, "standby");

        Assert.True(Apply(Node(), Apply(edited, stored)).Node.Standby);
    }

    private static V1.Object Node(bool standby = false) =>
        new() { Metadata = new() { Name = "n1" }, Node = new() { Standby = standby } };

    private static V1.Object Apply(V1.Object manifest, V1.Object? stored)
    {
        Holds.CarryOver(manifest, stored);
        return manifest;
    }
}
