using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Transitions;

/// <summary>Keeping a stopped resource's record as bytes loses nothing, and never hides a claim.</summary>
public sealed class ResourceRecordsTests
{
    private static readonly ResourceOnNode At = new("n1", "db");

    private static readonly ResourceRecord Stopped =
        new() { State = RecordedState.Stopped, Incarnation = "1", StoppedAs = 7, LookedRevision = 9 };

    [Fact]
    public void StoppedRecord_IsReadAsItWasWritten()
    {
        var records = ResourceRecords.Empty.SetItem(At, Stopped);

        Assert.Equal(Stopped, records[At]);
        Assert.Equal([new(At, Stopped)], records.OfResources(resource => resource == "db"));
        Assert.Empty(records.Notable);
    }

    [Fact]
    public void StoppedRecord_ThatSaysAnythingMore_IsNotable()
    {
        ResourceRecord[] records =
        [
            new(), new(Stopped) { Unfinished = new() }, new(Stopped) { ExpectedFrom = "n2" },
            new(Stopped) { LastFailure = new() }, new(Stopped) { LeftAt = new() },
            new(Stopped) { FencedForStop = new() },
        ];

        Assert.All(records, record => Assert.Single(ResourceRecords.Empty.SetItem(At, record).Notable));
    }

    [Fact]
    public void Records_OfARenamedResource_AreTranslatedOnlyOnTheNodeThatChanged()
    {
        var names = new RenamedResources(
            [new() { Metadata = new() { Name = "sql" }, Resource = new() { InstanceName = "db" } }]);
        var before = ResourceRecords.Empty.SetItem(At, Stopped);

        var after = before.SetItem(At with { Node = "n2" }, Stopped).ByName(names);

        Assert.Equal(["sql", "sql"], after.Keys.Select(at => at.Resource));
        Assert.Same(before.ByName(names).On("n1"), after.On("n1"));
    }

    [Fact]
    public void Record_ChangesBetweenStoppedAndClaimed_IsThereOnceAsLastWritten()
    {
        ResourceRecord[] steps =
        [
            Stopped, new(Stopped) { Pending = PendingOrder.Start }, Stopped, new(Stopped) { Kept = KeptClaim.Active },
            new() { State = RecordedState.Started }, Stopped,
        ];
        var records = ResourceRecords.Empty;
        foreach (var step in steps)
        {
            records = records.SetItem(At, step);

            Assert.Equal(new(At, step), Assert.Single(records));
            Assert.Equal(!ReferenceEquals(step, Stopped), records.Notable.Any());
        }

        Assert.Empty(records.Remove(At));
    }
}
