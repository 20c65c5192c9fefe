using Microkernel.Api.Planning;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Model;

namespace Microkernel.Core.Tests.Api;

public sealed class InitialObjectsTests
{
    [Theory]
    [InlineData("web", true, true)]
    [InlineData("web", false, false)]
    [InlineData("imported", true, false)]
    public void ImportedNode_ReplacesNoneOfAClusterWithOtherResources(string running, bool isMarked, bool isKept)
    {
        var snapshot = Snapshots.Online("a", "b").Resources(running);
        var node = new V1.Object { Metadata = new() { Name = "a" }, Node = new() { Attributes = { ["rack"] = "7" } } };
        var resource = new V1.Object { Metadata = new() { Name = "imported" }, Resource = new() };

        var applied = ObjectMerger.WithoutInitial(snapshot, [isMarked ? InitialObjects.Mark(node) : node, resource]);

        Assert.Equal(isKept, applied.First().Node.Attributes.Count == 0);
    }
}
