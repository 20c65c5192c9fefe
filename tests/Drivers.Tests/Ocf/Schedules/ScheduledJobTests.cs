using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

/// <summary>The job runs at 02:00, and is started on the host a at midnight.</summary>
public sealed class ScheduledJobTests : IAsyncLifetime
{
    private readonly JobSite _site = new();

    private string Runs => string.Concat(_site.Launches.Select(launch => launch.Node));

    public async ValueTask InitializeAsync() => await _site.A.StartAsync();

    public ValueTask DisposeAsync()
    {
        _site.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Job_MovedAfterItsRun_DoesNotRunAgain()
    {
        await ReachDateAsync();
        _site.A.EndRun();

        await _site.A.ActAsync(ResourceAction.Stop);
        await _site.B.StartAsync();

        Assert.Equal(("a", ""), (Runs, _site.B.Problem));
    }

    [Fact]
    public async Task Date_InAFailover_IsCaughtUpWithoutAProblem()
    {
        _site.A.LosePower();
        _site.Pass(2.1);

        await _site.B.StartAsync();

        Assert.Equal(("b", ""), (Runs, _site.B.Problem));
    }

    [Fact]
    public async Task Dates_SeveralMissed_GetOneRunAndAProblem()
    {
        _site.A.LosePower();
        _site.Pass(60);

        await _site.B.StartAsync();

        Assert.Equal("b", Runs);
        Assert.Contains("has missed its dates from 1970-01-01 02:00:00", _site.B.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("false", "a", "was cut off")]
    [InlineData("true", "ab", "^$")]
    public async Task Run_CutOffByAPowerCut_IsRepeatedOnlyIfItMayBe(string repeatable, string runs, string problem)
    {
        _site.Parameters["repeatable"] = repeatable;
        await ReachDateAsync();

        _site.A.LosePower();
        await _site.B.StartAsync();

        Assert.Equal(runs, Runs);
        Assert.Matches(problem, _site.B.Problem);
    }

    [Fact]
    public async Task Run_ThatFails_IsAProblemUntilOneSucceeds()
    {
        await ReachDateAsync();
        _site.A.EndRun(JobOutcome.Failed);
        await _site.A.MonitorAsync();
        Assert.Contains("exited with status 3", _site.A.Problem, StringComparison.Ordinal);

        _site.Pass(24);
        await _site.A.MonitorAsync();
        _site.A.EndRun();
        await _site.A.MonitorAsync();

        Assert.Equal(("aa", ""), (Runs, _site.A.Problem));
    }

    [Fact]
    public async Task Run_ThatOutlastsTheNextDate_IsAProblemAndIsNotDoubled()
    {
        await ReachDateAsync();

        _site.Pass(24);
        await _site.A.MonitorAsync();

        Assert.Equal("a", Runs);
        Assert.Contains("holds up the date", _site.A.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Probe_AtADate_BeginsNothing()
    {
        _site.Pass(2);

        await _site.A.ActAsync(ResourceAction.Monitor, interval: "0");

        Assert.Empty(Runs);
    }

    [Fact]
    public async Task Store_RestoredToBeforeARun_DoesNotRepeatIt()
    {
        var backup = _site.Record;
        await ReachDateAsync();
        _site.A.EndRun();

        (_site.Record, _site.History) = (backup, "restored");
        await _site.A.MonitorAsync();

        Assert.Equal("a", Runs);
    }

    [Fact]
    public async Task Job_CreatedUnderTheNameOfADeletedOne_InheritsNeitherItsFailureNorItsDates()
    {
        await ReachDateAsync();
        _site.A.EndRun(JobOutcome.Failed);
        await _site.A.ActAsync(ResourceAction.Stop);
        _site.Pass(24 * 30 + 10);

        _site.Created = "2";
        await _site.B.StartAsync();

        Assert.Equal(("a", ""), (Runs, _site.B.Problem));
    }

    [Fact]
    public async Task Calendar_MovedToAnHourThatHasPassed_WaitsForTheNextDay()
    {
        await ReachDateAsync();
        _site.A.EndRun();
        _site.Pass(10);

        _site.Parameters["calendar"] = "3";
        await _site.A.MonitorAsync();

        Assert.Equal("a", Runs);
    }

    [Fact]
    public async Task Claim_WhoseAnswerIsLost_IsLaunchedByTheNextMonitor()
    {
        var calls = 0;
        _site.Store = () => (true, ++calls != 2);

        await ReachDateAsync();
        await _site.A.MonitorAsync();

        Assert.Equal(("a", ""), (Runs, _site.A.Problem));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Job_ThroughMovesPowerCutsAndAFailingStore_NeverRunsTwiceForADate(int seed)
    {
        var random = new Random(seed);
        var (host, other) = (_site.A, _site.B);
        _site.Store = () => (random.Next(5) > 0, random.Next(5) > 0);
        for (var hour = 0; hour < 24 * 40; hour++)
        {
            _site.Pass(1);
            await host.MonitorAsync();
            switch (random.Next(6))
            {
                case 0:
                    await host.ActAsync(ResourceAction.Stop);
                    (host, other) = (other, host);
                    await host.StartAsync();
                    break;
                case 1:
                    host.LosePower();
                    (host, other) = (other, host);
                    await host.StartAsync();
                    break;
                default:
                    host.EndRun();
                    break;
            }
        }

        Assert.InRange(_site.Launches.Count, 20, 40);
        Assert.Distinct(_site.Launches.Select(launch => launch.Time.AddHours(-2).Date));
    }

    private async Task ReachDateAsync()
    {
        _site.Pass(2);
        await _site.A.MonitorAsync();
    }
}
