using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.State;

public sealed class RefreshesTests
{
    private static readonly ClusterSnapshot Running = Snapshots.Online("a", "b").Resources("ip", "web")
        .Run("a", "ip", "web")
        .Record("b", "ip", new ResourceRecord { State = RecordedState.Stopped })
        .Record("b", "web", new ResourceRecord { State = RecordedState.Stopped });

    [Theory]
    [InlineData("Cluster", "cluster", "maintenance: true", "ip on a, ip on b, web on a, web on b")]
    [InlineData("Node", "b", "maintenance: true", "ip on b, web on b")]
    [InlineData("Group", "site", "members: [web], maintenance: true", "web on a, web on b")]
    [InlineData("Resource", "ip", "agent: 'ocf:test:any', maintenance: true", "ip on a, ip on b")]
    [InlineData("Resource", "ip", "agent: 'ocf:test:any', managed: false", "ip on a, ip on b")]
    public void Maintenance_Ends_ProbesAllThatItCoveredBeforeAnythingElse(
        string kind, string name, string spec, string probes)
    {
        var during = Running.Declare($"kind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}");

        var after = Running.Write(Refreshes.Writes(Refreshes.CalledFor(during, Running)));

        var first = Scheduler.Plan(new SchedulerInputs().Build(after, quorate: true, [], DateTimeOffset.UnixEpoch))
            .Actions.Where(action => action.After.Count == 0).ToList();
        Assert.All(first, action => Assert.Equal(ActionKind.Probe, action.Kind));
        Assert.Equal(probes, string.Join(", ", first.Select(action => $"{action.Resource} on {action.Node}").Order()));
        Assert.Empty(Refreshes.CalledFor(Running, during));
    }

    [Fact]
    public void Record_OfAProbeThatBeganAfterTheRefresh_Counts()
    {
        var after = Running.Write(Refreshes.Writes([Refreshes.All]));

        Assert.True(Refreshes.IsDue(after, new("a", "ip"), new ResourceRecord { LookedRevision = after.Revision - 1 }));
        Assert.False(Refreshes.IsDue(after, new("a", "ip"), new ResourceRecord { LookedRevision = after.Revision }));
    }
}
