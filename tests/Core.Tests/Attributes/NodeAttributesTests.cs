using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Attributes;

public sealed class NodeAttributesTests
{
    [Fact]
    public void Progress_ThatAnAgentTold_HasShareAndActivity() =>
        Assert.Equal(
            new InstanceProgress { Percent = 43, Activity = "resync, 5m left" }, ProgressOf("43 resync, 5m left"));

    [Theory]
    [InlineData("resync")]
    [InlineData("-1 resync")]
    [InlineData("43")]
    public void Progress_InOtherWords_IsNone(string told) => Assert.Null(ProgressOf(told));

    [Fact]
    public void Shared_WhatOnlyOneNodeMayHave_NamesThoseThatHaveIt()
    {
        var snapshot = Snapshots.Online("n1", "n2", "n3").Attribute("n2", "unique:name", "a")
            .Attribute("n1", "unique:name", "a")
            .Attribute("n3", "unique:name", "b").Attribute("n3", "unique:other", "a");

        var (name, value, nodes) = Assert.Single(NodeAttributes.Shared(snapshot));

        Assert.Equal(("name", "a"), (name, value));
        Assert.Equal(["n1", "n2"], nodes);
    }

    private static InstanceProgress? ProgressOf(string told) => NodeAttributes.ProgressAt(
        Snapshots.Online("n1").Attribute("n1", "progress:data", told), new ResourceOnNode("n1", "data"));
}
