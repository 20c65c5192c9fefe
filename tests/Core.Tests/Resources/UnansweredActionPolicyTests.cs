using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Resources;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

public class UnansweredActionPolicyTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(Order.Probe)]
    [InlineData(Order.Start)]
    [InlineData(Order.Stop)]
    public void Agent_NotInstalled_EndsEachOrder(Order kind)
    {
        var end = Judge(kind, StatusCode.NotFound, absence: null);

        Assert.Equal(
            (Outcome.FailedHere, ResourceState.Stopped, "a:b is not installed"), (end!.Outcome, end.State, end.Reason));
    }

    [Theory]
    [InlineData(Order.Probe)]
    [InlineData(Order.Start)]
    [InlineData(Order.Stop)]
    public void Driver_StartedAgain_IsWaitedFor(Order kind) =>
        Assert.Null(Judge(kind, StatusCode.Unavailable, AbsenceKind.Brief));

    [Theory]
    [InlineData(Order.Probe, false)]
    [InlineData(Order.Stop, false)]
    [InlineData(Order.Start, true)]
    public void Driver_AwayForAMoment_IsWaitedForButByStarts(Order kind, bool ends) =>
        Assert.Equal(ends, Judge(kind, StatusCode.Unavailable, AbsenceKind.Passing) is not null);

    [Fact]
    public void Driver_Missing_IsAsGoodAsNoAgent() =>
        Assert.Equal(
            (Outcome.FailedHere, ResourceState.Stopped),
            (Judge(Order.Probe, StatusCode.Unavailable, AbsenceKind.Missing)!.Outcome,
                Judge(Order.Probe, StatusCode.Unavailable, AbsenceKind.Missing)!.State));

    [Theory]
    [InlineData(StatusCode.Unavailable, AbsenceKind.Silent)]
    [InlineData(StatusCode.DeadlineExceeded, null)]
    public void Driver_DoesNotAnswer_NobodyKnowsWhatRuns(StatusCode code, object? absence)
    {
        var end = Judge(Order.Probe, code, (AbsenceKind?)absence);

        Assert.Equal((Outcome.TimedOut, ResourceState.Unspecified), (end!.Outcome, end.State));
    }

    [Theory]
    [InlineData("Received message exceeds the maximum configured message size.")]
    [InlineData("SERVER: Received message larger than max (5000000 vs. 4194304)")]
    [InlineData("grpc: received message larger than max (5000000 vs. 4194304)")]
    public void Driver_TakesNoSuchSize_TheResourceCanRunNowhere(string said)
    {
        var error = new RpcException(new Status(StatusCode.ResourceExhausted, said));

        var end = UnansweredActionPolicy.Judge(Order.Start, error, null, "");

        Assert.Equal((Outcome.FailedEverywhere, ResourceState.Stopped), (end!.Outcome, end.State));
        Assert.Null(UnansweredActionPolicy.Judge(
            Order.Start, new RpcException(new Status(StatusCode.ResourceExhausted, "4096 operations are under way")),
            null, ""));
    }

    [Fact]
    public void Start_WithoutAnswer_HasNoEndYet() =>
        Assert.Null(Judge(Order.Start, StatusCode.DeadlineExceeded, absence: null));

    [Theory]
    [InlineData(10, AbsenceKind.Passing)]
    [InlineData(31, AbsenceKind.Missing)]
    public void Absence_NoDriverWasEverSeen_IsMissingOnceTheyHadTimeToStart(int coreAgeSeconds, object expected) =>
        Assert.Equal((AbsenceKind)expected, DriverGracePeriod.Judge([], TimeSpan.FromSeconds(coreAgeSeconds), Now));

    [Theory]
    [InlineData(true, 5, AbsenceKind.Brief)]
    [InlineData(true, 11, AbsenceKind.Passing)]
    [InlineData(true, 61, AbsenceKind.Missing)]
    [InlineData(false, 61, AbsenceKind.Silent)]
    public void Absence_OfADriverThatWasThere_IsJudgedByItsProcess(bool isGone, int seconds, object expected) =>
        Assert.Equal(
            (AbsenceKind)expected,
            DriverGracePeriod.Judge([new AbsentDriver(isGone, Now.AddSeconds(-seconds))], TimeSpan.FromHours(1), Now));

    private static ExecuteResponse? Judge(Order kind, StatusCode code, AbsenceKind? absence) =>
        UnansweredActionPolicy.Judge(
            kind, new RpcException(new Status(code, "its words")), absence, "a:b is not installed");
}
