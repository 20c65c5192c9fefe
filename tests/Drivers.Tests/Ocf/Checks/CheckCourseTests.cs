using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

public sealed class CheckCourseTests
{
    /// <summary>Each letter is a run, ten seconds after the one before: + passes, and - fails.</summary>
    [Theory]
    [InlineData("+", "passes")]
    [InlineData("-", "starts")]
    [InlineData("--+", "passes")]
    [InlineData("+-", "passes")]
    [InlineData("+-+-", "passes")]
    [InlineData("+--", "fails")]
    [InlineData("+---", "wants a restart")]
    [InlineData("+---+", "passes")]
    [InlineData("------------", "fails")]
    public void Runs_OneAfterTheOther_AmountToAFinding(string runs, string expected) => Assert.Equal(
        expected,
        After(runs) switch
        {
            { Failure: "" } => "passes",
            { Starting: true } => "starts",
            { WantsRestart: true } => "wants a restart",
            _ => "fails",
        });

    [Fact]
    public void Check_BeforeItsFirstRun_HasNoFinding() =>
        Assert.Null(new CheckCourse(TimeSpan.FromMinutes(1)).FindingAt(TimeSpan.Zero));

    [Fact]
    public void Outage_BeginsHalfwayBetweenTheLastPassAndTheFirstFailure() =>
        Assert.Equal(TimeSpan.FromSeconds(15), After("++--").Age.ToTimeSpan());

    private static CheckFinding After(string runs) => runs.Index()
        .Aggregate(
            new CheckCourse(TimeSpan.FromMinutes(1)),
            (course, run) => course.After(run.Item == '+' ? null : "500", TimeSpan.FromSeconds(10 * run.Index)))
        .FindingAt(TimeSpan.FromSeconds(10 * (runs.Length - 1)))!;
}
