using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Multipath.Daemon;
using Microkernel.Drivers.Multipath.Maps;

namespace Microkernel.Drivers.Multipath.Tests.Maps;

public sealed class WatchedMapTests
{
    private readonly ManualTime _time = new();

    [Fact]
    public void Map_WithAllPaths_RunsWithoutAWord()
    {
        var seen = Map().Judge(Paths(("sda", true), ("sdb", true)));

        Assert.Equal((Outcome.Ok, ResourceState.Started, ""), (seen.Outcome, seen.State, seen.Reason));
    }

    [Fact]
    public void Map_WithOnePathOfTwo_IsDegradedAndNamesTheOther()
    {
        var seen = Map().Judge(Paths(("sda", false), ("sdb", true)));

        Assert.Equal(
            (Outcome.Ok, "degraded: 1 of at least 2 paths of images work; without: sda (faulty)"),
            (seen.Outcome, seen.Reason));
    }

    [Theory]
    [InlineData(true, true, "^$")]
    [InlineData(false, true, "^warning MK-PATHS-MISSING disk is degraded: 1 of at least 2 paths")]
    [InlineData(false, false, "^critical MK-PATHS-MISSING disk: no path of images works")]
    public void Paths_ThatAreLost_AreAProblemOfTheStatus(bool first, bool second, string problem)
    {
        var attribute = Assert.Single(Map().Judge(Paths(("sda", first), ("sdb", second))).Attributes);

        Assert.Equal("problem:disk", attribute.Name);
        Assert.Matches(problem, attribute.Value);
    }

    [Fact]
    public void Map_WithoutPaths_FailsAfterTheSetTimeHoweverTheClockIsSet()
    {
        var map = Map();
        Assert.Equal(Outcome.Ok, map.Judge(Paths(("sda", false))).Outcome);
        _time.Advance(TimeSpan.FromSeconds(19));
        _time.Wall += TimeSpan.FromHours(1);
        Assert.Equal(Outcome.Ok, map.Judge(Paths(("sda", false))).Outcome);
        _time.Advance(TimeSpan.FromSeconds(1));

        var seen = map.Judge(Paths(("sda", false)));
        Assert.Equal(
            (Outcome.Failed, ResourceState.Failed, "no path of images works: sda (faulty), for 20s and longer"),
            (seen.Outcome, seen.State, seen.Reason));
    }

    [Theory]
    [InlineData("off", 30)]
    [InlineData("on", 300)]
    public void Map_WithoutASetTime_IsGivenWhatItsArrayIsConfiguredFor(string queueing, int seconds)
    {
        var map = Map(lostAfter: null);
        map.Judge(Paths(queueing, ("sda", false)));
        _time.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.Equal(Outcome.Ok, map.Judge(Paths(queueing, ("sda", false))).Outcome);
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(Outcome.Failed, map.Judge(Paths(queueing, ("sda", false))).Outcome);
    }

    [Fact]
    public void Map_WhoseDaemonCountsDown_IsLostOnlyWhenThatIsOver()
    {
        var map = Map(lostAfter: null);
        map.Judge(Paths("151 sec", ("sda", false)));
        _time.Advance(TimeSpan.FromSeconds(150));

        Assert.Equal(Outcome.Ok, map.Judge(Paths("1 sec", ("sda", false))).Outcome);
        Assert.Equal(Outcome.Failed, map.Judge(Paths("off", ("sda", false))).Outcome);
    }

    [Fact]
    public void Map_WhosePathCameBackMeanwhile_CountsAnew()
    {
        var map = Map();
        map.Judge(Paths(("sda", false)));
        _time.Advance(TimeSpan.FromSeconds(15));
        map.Judge(Paths(("sda", true)));
        map.Judge(Paths(("sda", false)));
        _time.Advance(TimeSpan.FromSeconds(15));

        Assert.Equal(Outcome.Ok, map.Judge(Paths(("sda", false))).Outcome);
    }

    [Fact]
    public void Map_SeenByAnotherMonitor_CountsOn()
    {
        var first = Map();
        first.Judge(Paths(("sda", false)));
        _time.Advance(TimeSpan.FromSeconds(20));
        var second = Map();
        second.Continue(first);

        Assert.Equal(Outcome.Failed, second.Judge(Paths(("sda", false))).Outcome);
    }

    [Fact]
    public void Map_ThatIsNotThere_DoesNotRun() => Assert.Equal(Outcome.NotRunning, Map().Judge([]).Outcome);

    private static IReadOnlyList<MapListing> Paths(params IReadOnlyList<(string Device, bool Works)> paths) =>
        Paths("on", paths);

    private static IReadOnlyList<MapListing> Paths(
        string queueing, params IReadOnlyList<(string Device, bool Works)> paths) =>
    [
        new MapListing("images", "3600", "dm-0", queueing,
            [.. paths.Select(path => new PathListing(path.Device, path.Works, path.Works ? "ready" : "faulty"))]),
    ];

    private WatchedMap Map() => Map(TimeSpan.FromSeconds(20));

    private WatchedMap Map(TimeSpan? lostAfter) =>
        new("disk", new MapSpec("3600", new Dictionary<string, string>(), PathsMin: 2, lostAfter, []), _time);
}
