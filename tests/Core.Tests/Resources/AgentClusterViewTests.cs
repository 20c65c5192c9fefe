using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class AgentClusterViewTests
{
    [Theory]
    [InlineData(PendingOrder.Promote, ResourceState.Started)]
    [InlineData(PendingOrder.Unspecified, ResourceState.Promoted)]
    public void Of_AnotherInstance_IsPromotedOnlyWhenItsPromotionHasEnded(PendingOrder pending, ResourceState told)
    {
        var snapshot = Snapshots.Online("a", "b")
            .Record(
                "a", "db", new ResourceRecord { State = RecordedState.Started, Promoted = true, Pending = pending });
        var definition = new ResourceDefinition("db", "ocf:test:db", 1, new Dictionary<string, string>(),
            new Dictionary<string, string>());

        Assert.Equal(told, AgentClusterView.Of(snapshot, definition, "b", "").Single(node => node.Name == "a").State);
    }

    [Fact]
    public void Of_NodesThatWereProbedOrNot_SaysStoppedOnlyWhereThatIsKnown()
    {
        var snapshot = Snapshots.Online("a", "b").Resources("db")
            .Record("a", "db", new ResourceRecord { State = RecordedState.Stopped });

        var facts = AgentClusterView.Of(
            snapshot, ResourceDefinition.Declared(snapshot, Snapshots.Vault, "db")!, "b", "");

        Assert.Equal([ResourceState.Stopped, ResourceState.Unspecified], facts.Select(node => node.State));
    }
}
