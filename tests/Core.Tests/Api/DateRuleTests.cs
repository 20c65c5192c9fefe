using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.Api;

public sealed class DateRuleTests
{
    private const string Later = "{ date: { start: '2031-05-01T00:00:00Z' } }";

    private static readonly DateTimeOffset Now = new(2031, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(Later, true)]
    [InlineData(Later + ", { attribute: { attribute: '#uname', comparison: equal, value: a } }", false)]
    public void Ban_ThatBeginsLater_IsRefusedIfItLeavesNoNode(string terms, bool isRefused)
    {
        var before = Snapshots.Online("a", "b").Resources("db").Run("a", "db");

        var after = before.Declare(Location("window", "-INFINITY", terms));

        Assert.Equal(isRefused, DateRule.Check(before, after, PlanAt(after, Now), PlanAt).Any());
        Assert.Empty(DateRule.Check(after, after.Resources("other"), PlanAt(after, Now), PlanAt));
    }

    [Fact]
    public void Ban_ThatBeginsLater_IsFoundBehindADailyRule()
    {
        var before = Snapshots.Online("a", "b").Resources("db").Run("a", "db")
            .Declare(Location("daily", "5", "{ date: { parts: { hours: 9-16 } } }"));

        var after = before.Declare(Location("window", "-INFINITY", Later));

        Assert.NotEmpty(DateRule.Check(before, after, PlanAt(after, Now), PlanAt));
    }

    private static string Location(string name, string score, string terms) =>
        $"kind: Location\nmetadata: {{ name: {name} }}\n"
        + $"spec: {{ resource: db, rules: [{{ score: {score}, when: {{ terms: [{terms}] }} }}] }}";

    private static Plan PlanAt(ClusterSnapshot snapshot, DateTimeOffset time) =>
        Scheduler.Plan(new SchedulerInputs().Build(snapshot, quorate: true, [], time));
}
