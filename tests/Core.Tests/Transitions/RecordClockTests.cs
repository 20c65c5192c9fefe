using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Transitions;

public sealed class RecordClockTests
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-2)]
    [InlineData(2)]
    public void Record_OfANodeWhoseClockIsHoursOff_IsAsOldAsTheLeaderHasKnownIt(int hours)
    {
        var time = new ManualTime();
        var clock = new RecordClock(time);
        clock.Correct(Snapshots.Online("a"), Noon);
        clock.Correct(Recorded(Noon.AddHours(hours)), Noon);

        time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal([Noon, Noon, Noon], Moments(clock.Correct(Recorded(Noon.AddHours(hours)), Noon.AddSeconds(30))));
    }

    [Fact]
    public void Record_FromBeforeThisLeader_KeepsItsAgeWhenTheLeadersClockIsSet()
    {
        var clock = new RecordClock(new ManualTime());
        clock.Correct(Recorded(Noon.AddMinutes(-10)), Noon);

        Assert.All(Moments(clock.Correct(Recorded(Noon.AddMinutes(-10)), Noon.AddHours(1))), moment => Assert.Equal(
            Noon.AddMinutes(50), moment));
    }

    [Fact]
    public void Records_WhereTheClocksAgree_AreLeftAsTheyAre()
    {
        var snapshot = Recorded(Noon.AddMinutes(-10));

        Assert.Same(snapshot, new RecordClock(new ManualTime()).Correct(snapshot, Noon));
    }

    private static IEnumerable<DateTimeOffset> Moments(ClusterSnapshot snapshot) => snapshot.Resources.Values
        .SelectMany(record => new[] { record.LastFailure.Time, record.LeftAt, record.FencedForStop })
        .Select(moment => moment.ToDateTimeOffset());

    private static ClusterSnapshot Recorded(DateTimeOffset at) =>
        Snapshots.Online("a").Record("a", "db", new ResourceRecord
        {
            LastFailure = new OperationFailure { Time = at.ToTimestamp() },
            LeftAt = at.ToTimestamp(),
            FencedForStop = at.ToTimestamp(),
        });
}
