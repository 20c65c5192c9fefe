using Microkernel.Core.Transitions;
using Microkernel.Scheduling;

namespace Microkernel.Core.Tests.Transitions;

public sealed class FailureClockTests
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-2)]
    [InlineData(2)]
    public void Failure_OnANodeWhoseClockIsHoursOff_IsAsOldAsTheLeaderHasKnownIt(int hours)
    {
        var time = new ManualTime();
        var clock = new FailureClock(time);
        clock.Correct(Input(Noon, failed: null));
        clock.Correct(Input(Noon, Noon.AddHours(hours)));

        time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal(Noon, TimeOf(clock.Correct(Input(Noon.AddSeconds(30), Noon.AddHours(hours)))));
    }

    [Fact]
    public void Failure_FromBeforeThisLeader_KeepsItsAgeWhenTheLeadersClockIsSet()
    {
        var clock = new FailureClock(new ManualTime());
        clock.Correct(Input(Noon, Noon.AddMinutes(-10)));

        Assert.Equal(Noon.AddMinutes(50), TimeOf(clock.Correct(Input(Noon.AddHours(1), Noon.AddMinutes(-10)))));
    }

    private static DateTimeOffset TimeOf(SchedulerInput input) => input.Nodes[0].Resources[0].LastFailure!.Time;

    private static SchedulerInput Input(DateTimeOffset now, DateTimeOffset? failed) => new()
    {
        Time = now,
        Quorate = true,
        Configuration = ClusterConfiguration.FromObjects([]),
        Nodes =
        [
            new NodeObservation
            {
                Name = "a",
                Condition = NodeCondition.Online,
                Resources = [new() { Resource = "db", State = ObservedState.Stopped, LastFailure = failed is { } at ? new(FailedOperation.Start, at) : null }],
            },
        ],
    };
}
