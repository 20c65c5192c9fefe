using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Resources;

public class CloneMetaTests
{
    [Theory]
    [InlineData(ResourceAction.Start, true)]
    [InlineData(ResourceAction.Stop, true)]
    [InlineData(ResourceAction.Promote, true)]
    [InlineData(ResourceAction.Demote, true)]
    [InlineData(ResourceAction.Monitor, false)]
    public void Of_ActionOfANodeByItself_TellsWhoIsPrimaryWherePacemakerDoes(ResourceAction action, bool told)
    {
        var meta = MetaOf(new CloneSpec { Notify = true, Promotable = new PromotableSpec() }, action);

        Assert.Equal(told ? "a" : null, meta.GetValueOrDefault("notify_promoted_uname"));
        Assert.Equal(told ? " " : null, meta.GetValueOrDefault("notify_unpromoted_uname"));
        if (told)
        {
            Assert.Equal("b", meta[$"notify_{action.ToString().ToLowerInvariant()}_uname"]);
        }
    }

    [Fact]
    public void Of_CloneThatIsNotNotified_HasNoLists() =>
        Assert.DoesNotContain(MetaOf(new CloneSpec(), ResourceAction.Start).Keys, name => name.StartsWith("notify_"));

    private static Dictionary<string, string> MetaOf(CloneSpec clone, ResourceAction action)
    {
        var snapshot = Snapshots.Online("a", "b")
            .Declare("db", o => o.Resource = new ResourceSpec { Clone_ = clone })
            .Record("a", "db", new ResourceRecord { State = RecordedState.Started, Promoted = true });
        var definition = new ResourceDefinition(
            "db", "ocf:test:db", 1, new Dictionary<string, string>(), new Dictionary<string, string>())
        {
            Cloned = clone,
        };
        return CloneMeta.Of(snapshot, definition.Name, definition.Cloned, action, "b").ToDictionary();
    }
}
