using System.Xml.Linq;
using Microkernel.Replay;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Operation = Microkernel.V1.Operation;

namespace Microkernel.Scheduling.Tests.Replay;

/// <summary>What a saved status comes to for the scheduler.</summary>
public class SavedClusterTests
{
    private readonly SavedCib _cib = new();

    [Theory]
    [InlineData("probe=7", ObservedState.Stopped)]
    [InlineData("probe=190", ObservedState.Started)]
    [InlineData("probe=8", ObservedState.Promoted)]
    [InlineData("probe=7 start=0 notify=1 monitor=0", ObservedState.Started)]
    [InlineData("start=0 promote=0", ObservedState.Promoted)]
    [InlineData("start=0 promote=0 demote=0", ObservedState.Started)]
    [InlineData("start=0 monitor=0 stop=0", ObservedState.Stopped)]
    [InlineData("start=0 monitor=3", ObservedState.Started)]
    [InlineData("start=0 monitor=7", ObservedState.Failed)]
    [InlineData("start=0 promote=0 monitor=9 demote=0", ObservedState.Failed)]
    [InlineData("start=1", ObservedState.Failed)]
    [InlineData("start=0 stop=1", ObservedState.StopFailed)]
    [InlineData("start=pending stop=0", ObservedState.Stopped)]
    public void Read_History_IsWhatItsLastOperationsSay(string operations, ObservedState state)
    {
        var seen = _cib.Ran("n1", "db", operations).Seen("n1", "db");

        Assert.Equal((state, null), (seen.State, seen.Pending));
    }

    [Fact]
    public void Read_OperationThatHasNotEnded_IsPending() =>
        Assert.Equal(ActionKind.Stop, _cib.Ran("n1", "web", "start=0 stop=pending").Seen("n1", "web").Pending);

    [Theory]
    [InlineData(1, FailureScope.Passing)]
    [InlineData(2, FailureScope.Node)]
    [InlineData(5, FailureScope.Node)]
    [InlineData(6, FailureScope.Cluster)]
    public void Read_FailedStart_HasTheScopeOfItsExitCode(int code, FailureScope scope)
    {
        var failure = _cib.Ran("n1", "web", $"start={code} stop=0").Seen("n1", "web").LastFailure!;

        Assert.Equal((Operation.Start, scope), (failure.Operation, failure.Scope));
    }

    [Fact]
    public void Read_FailedProbes_ProveWhatTheyDoInARunningCluster()
    {
        _cib.Ran("n1", "web", "probe=5").Ran("n2", "web", "probe=1");

        Assert.True(_cib.Seen("n1", "web") is { State: ObservedState.Stopped, Unfit: not null, LastFailure: null });
        Assert.True(_cib.Seen("n2", "web") is { State: ObservedState.Failed, Doubtful: true });
    }

    [Fact]
    public void Read_FailureCounts_AddUpOverOperations()
    {
        var seen = _cib.Set("n1", "fail-count-web#monitor_10000", "2").Set("n1", "fail-count-web#start_0", "1")
            .Set("n1", "last-failure-web#monitor_10000", "1500").Seen("n1", "web");

        Assert.Equal((3, 1500), (seen.FailureCount, seen.LastFailure!.Time.ToUnixTimeSeconds()));
    }

    [Fact]
    public void Read_NumberedHistoriesOfAnAnonymousClone_AreOneWithTheActiveOnesScore()
    {
        _cib.Ran("n1", "db:0", "probe=7").Ran("n1", "db:1", "start=0").Set("n1", "master-db:0", "9")
            .Set("n1", "master-db:1", "5");

        var seen = Assert.Single(_cib.Node("n1").Resources);

        Assert.Equal(("db", ObservedState.Started, 5), (seen.Resource, seen.State, seen.PromotionScore));
    }

    [Fact]
    public void Read_UniqueClone_KeepsItsNumbers() => Assert.Equal(
        ObservedState.Started,
        _cib.Set("clone", "globally-unique", "true").Ran("n1", "db:1", "start=0").Seen("n1", "db:1").State);

    [Fact]
    public void Read_FailedMigration_HasItsTargetProbedAgain() => Assert.Equal(
        ObservedState.Unknown,
        _cib.Ran("n1", "web", "start=0 migrate_to=1").Ran("n2", "web", "probe=7").Seen("n2", "web").State);

    [Theory]
    [InlineData("true", "online", "member", "member", NodeCondition.Online)]
    [InlineData("1700000000", "1700000001", "member", "member", NodeCondition.Online)]
    [InlineData("true", "online", "pending", "down", NodeCondition.Joining)]
    [InlineData("true", "offline", "member", "member", NodeCondition.Unclean)]
    [InlineData("0", "0", "down", "member", NodeCondition.Unclean)]
    [InlineData("false", "offline", "down", "down", NodeCondition.Offline)]
    [InlineData(null, "offline", "down", null, NodeCondition.Unclean)]
    public void Read_NodeState_IsItsCondition(
        string? inCcm, string crmd, string join, string? expected, NodeCondition condition)
    {
        SetState(inCcm, crmd, join, expected);

        Assert.Equal(condition, _cib.Node("n2").Condition);
    }

    [Fact]
    public void Read_NodeThatLeftWithAnActiveResource_IsUnclean()
    {
        SetState("false", "offline", "down", "down");

        Assert.Equal(NodeCondition.Unclean, _cib.Ran("n2", "web", "start=0").Node("n2").Condition);
    }

    [Theory]
    [InlineData("web", "'web' names no operation; expected RESOURCE:OPERATION@NODE.")]
    [InlineData("web:start@n9", "There is no node n9.")]
    [InlineData("web:start@n1", "web was never seen on n1.")]
    public void Read_FaultOfWhatIsNotThere_IsRefused(string fault, string message) => Assert.Equal(
        message, Assert.Throws<FormatException>(
            () => _cib.Node("n1", new CibSimulationOptions { FailedOperations = [fault] })).Message);

    [Fact]
    public void Read_MoreInstancesThanAClusterTakes_IsRefused() => Assert.Equal(
        "clone-max of db is 4000000000; expected at most 1024.",
        Assert.Throws<FormatException>(() => _cib.Set("clone", "clone-max", "4000000000").Node("n1")).Message);

    [Fact]
    public void Read_MoreNodesThanAClusterTakes_IsRefused()
    {
        _cib.Root.Descendants("nodes").Single()
            .Add(Enumerable.Range(3, 63).Select(i => XElement.Parse($"<node id='{i}' uname='n{i}'/>")));

        var refusal = Assert.Throws<FormatException>(() => _cib.Node("n1"));

        Assert.Equal("There are 65 nodes; expected at most 64.", refusal.Message);
    }

    private void SetState(params string?[] values)
    {
        foreach (var (name, value) in "in_ccm crmd join expected".Split(' ').Zip(values))
        {
            _cib.State("n2").SetAttributeValue(name, value);
        }
    }
}
