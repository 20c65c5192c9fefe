using Microkernel.EtcdGateway;
using Microkernel.EtcdGateway.Patroni;

namespace Microkernel.Drivers.Tests.EtcdGateway;

public sealed class MemberWatchTests
{
    private readonly ManualTime _time = new();
    private readonly MemberWatch _watch;

    private readonly Dictionary<string, string> _keys = new()
    {
        ["leader"] = "n1",
        ["config"] = """{"synchronous_mode":true}""",
        ["sync"] = """{"leader":"n1","sync_standby":"n2"}""",
        ["members/n1"] = """{"state":"running","xlog_location":9000000,"timeline":2}""",
        ["members/n2"] = """{"state":"running","xlog_location":9000000,"timeline":2,"replication_state":"streaming"}""",
    };

    public MemberWatchTests() => _watch = new("pg", "n2", _time);

    [Fact]
    public void SynchronousReplica_IsScoredOnceTheLeaderHadTimeToReport()
    {
        Assert.Null(After(0));
        Assert.Equal(new GatewayReport("1") { Detail = "synchronous replica, lag 0 MB" }, After(2));
    }

    [Theory]
    [InlineData("members/n2", "streaming", "in archive recovery", "does not stream")]
    [InlineData("members/n2", ":2,", ":1,", "does not stream")]
    [InlineData("members/n2", "running", "start failed", "start failed")]
    [InlineData("members/n2", "9000000", "1000000", "maximum_lag_on_failover")]
    [InlineData("members/n2", "}", "", "its PostgreSQL")]
    [InlineData("sync", "\"n2\"", "null", "not a synchronous standby")]
    [InlineData("sync", "n1", "n3", "not a synchronous standby")]
    public void Replica_ThatCannotTakeOver_IsAnObstacleAtOnceAndAProblemLater(
        string key, string old, string changed, string reason)
    {
        Change(key, old, changed);

        var first = After(0)!;

        Assert.Equal(("-INFINITY", null), (first.Score, first.Problem));
        Assert.Contains(reason, first.Obstacle?.Reason, StringComparison.Ordinal);
        Assert.Contains(reason, After(20)?.Problem?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("sync", "n2", "n3")]
    [InlineData("members/n2", "}", ""","tags":{"nofailover":true}}""")]
    public void Replica_ThatIsNotMeantToTakeOver_IsNoProblem(string key, string old, string changed)
    {
        Change(key, old, changed);

        Assert.NotNull(After(0)!.Obstacle);
        Assert.Null(After(60)!.Problem);
    }

    [Fact]
    public void Lag_CountsOnlyIfItLasts()
    {
        After(0);
        Change("members/n1", "9000000", "19000000");

        Assert.Equal("1", After(2)!.Score);
        Assert.Equal("synchronous replica, lag 9 MB", After(6)!.Detail);
    }

    [Fact]
    public void PromotedGateway_OfAReplica_GivesUpItsRole() =>
        Assert.Equal("-INFINITY", _watch.Report(new(_keys), isPromoted: true)!.Score);

    [Fact]
    public void Replica_WhosePatroniHangs_IsAnObstacleBeforeItsLeaseEnds() =>
        Assert.NotNull(_watch.Report(new(_keys), isPromoted: false, silence: TimeSpan.FromSeconds(20))?.Obstacle);

    [Fact]
    public void Replica_InFailsafeMode_IsNotReadyForOneTtlAfterTheStoreWasAway()
    {
        Change("config", "}", ""","failsafe_mode":true,"ttl":30}""");
        After(0);

        Assert.Contains("without its store", After(25)!.Obstacle?.Reason, StringComparison.Ordinal);
        Assert.NotNull(After(15)!.Obstacle);
        After(15);
        Assert.Equal("1", After(2)!.Score);
    }

    [Theory]
    [InlineData("n2", true)]
    [InlineData("n1", false)]
    public void Member_WhoseLeaseHasExpired_IsAbandonedOnlyIfItLedLast(string lastLeader, bool isAbandoned)
    {
        _keys["leader"] = lastLeader;
        After(0);

        _keys.Remove("members/n2");
        _keys["leader"] = "n1";
        After(1);
        After(5);

        Assert.Equal(isAbandoned, _watch.IsAbandoned);
    }

    [Theory]
    [InlineData("ok", "1", "999999")]
    [InlineData("low", "1", "999999")]
    [InlineData("scarce", "999999", "1")]
    [InlineData("full", "999999", "-INFINITY")]
    public void Primary_WithAFullDisk_YieldsOnlyToAReplicaWithRoom(string disk, string ofPrimary, string ofReplica)
    {
        _keys["keepers/n1"] = """{"disk":"full"}""";
        _keys["keepers/n2"] = $$"""{"disk":"{{disk}}"}""";
        var primary = new MemberWatch("pg", "n1", _time);
        primary.Report(new(_keys), isPromoted: true);
        After(0);

        Assert.Equal(ofReplica, After(5)!.Score);
        var report = primary.Report(new(_keys), isPromoted: true)!;
        Assert.Equal((ofPrimary, "MK-POSTGRES-DISK"), (report.Score, report.Problem?.Code));
        Assert.True(report.Problem?.IsCritical);
    }

    [Fact]
    public void Replica_WithLittleRoom_WarnsAndMayStillTakeOver()
    {
        _keys["keepers/n2"] = """{"disk":"low","pending":"shared_buffers"}""";
        After(0);

        var report = After(2)!;

        Assert.Equal(("1", "MK-POSTGRES-DISK"), (report.Score, report.Problem?.Code));
        Assert.EndsWith("restart pending for shared_buffers", report.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void StaleCopy_WithoutAPrimary_SaysHowStaleItIsAndOffersBothWays()
    {
        LosePrimary();
        _keys["sync"] = """{"leader":"n1"}""";
        _keys["status"] = """{"optime":209000000}""";
        After(0);

        var problem = After(20)!.Problem!;

        Assert.Contains("stale by at least 190 MB", problem.Message, StringComparison.Ordinal);
        Assert.Matches("power-on n1.*accept-loss pg n2", problem.Remedy);
        Assert.Null(DatabaseCommands.AgainstLoss(new(_keys), "n2"));
    }

    [Theory]
    [InlineData("""{"state":"start failed"}""", "start failed")]
    [InlineData("""{"state":"stopped","role":"uninitialized"}""", "empty or missing")]
    public void LastPrimary_ThatCannotStart_IsToBeRepairedAndNotCalledStale(string member, string reason)
    {
        _keys.Remove("leader");
        _keys["sync"] = """{"leader":"n1"}""";
        _keys["members/n1"] = member;
        After(0);

        Assert.Contains(reason, MemberVerdict.Of(new(_keys), "n1", null).Flaw, StringComparison.Ordinal);
        Assert.Matches("^Repair PostgreSQL on n1.*accept-loss pg n2", After(20)!.Problem?.Remedy);
    }

    [Fact]
    public void Comparison_ThatFindsOnlyAReplicasCopy_NamesTheHostWithoutData()
    {
        _keys["leader"] = PatroniKeys.Undecided;
        _keys["copies/n1"] = "{}";
        _keys["copies/n2"] = """{"system":"8","led":false}""";
        After(0);

        Assert.Matches("^Put the data of n1 back.*accept-loss pg n2", After(20)!.Problem?.Remedy);
    }

    [Fact]
    public void SynchronousReplica_WithoutAPrimary_IsNotStale()
    {
        LosePrimary();

        Assert.Equal("waiting for a primary", After(0)!.Detail);
    }

    [Fact]
    public void Loss_IsNotAcceptedWhileACompleteCopyRuns()
    {
        _keys["sync"] = """{"leader":"n1"}""";
        Assert.NotNull(DatabaseCommands.AgainstLoss(new(_keys), "n2"));

        _keys.Remove("leader");
        Assert.NotNull(DatabaseCommands.AgainstLoss(new(_keys), "n2"));
    }

    [Fact]
    public void Pause_IsNamedBeforeTheStoppedServer()
    {
        LosePrimary();
        Change("config", "}", ",\"pause\":true}");
        Change("members/n2", "running", "stopped");

        Assert.EndsWith("resume", After(0)!.Problem?.Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public void Pause_RulesOutATakeoverAndARestartInTurn()
    {
        _keys["keepers/n2"] = """{"restarted":"none"}""";
        Assert.Null(DatabaseCommands.AgainstRestart(new(_keys), "n2"));

        Change("config", "}", ",\"pause\":true}");

        Assert.Contains("paused", After(0)!.Obstacle?.Reason, StringComparison.Ordinal);
        Assert.Contains("paused", DatabaseCommands.AgainstRestart(new(_keys), "n2"), StringComparison.Ordinal);
    }

    [Fact]
    public void Member_ThatIsChosenToLeadBeforeItsFirstStart_IsPromotedOnlyOnceItsServerRuns()
    {
        _keys.Clear();
        _keys["leader"] = "n2";
        _keys["sync"] = """{"leader":"n2"}""";
        Assert.True(new PatroniKeys(_keys).Exist);
        Assert.Equal(GatewayReport.Never, After(0)!.Score);
        Assert.Null(After(10)!.Problem);

        _keys["members/n2"] = """{"state":"running"}""";

        Assert.Equal(MemberWatch.LeaderScore, After(1)!.Score);
    }

    [Fact]
    public void Leader_WhoseLeaseExpiresWithoutASuccessor_IsAbandonedToo()
    {
        _keys["leader"] = "n2";
        After(0);
        _keys.Remove("leader");
        _keys.Remove("members/n2");
        After(0);
        Assert.False(_watch.IsAbandoned);

        After(5);

        Assert.True(_watch.IsAbandoned);
    }

    [Fact]
    public void Copies_OfDifferentDatabases_AreNamedAsTheReasonForNoPrimary()
    {
        _keys["leader"] = PatroniKeys.Undecided;
        _keys["copies/n1"] = """{"system":"7"}""";
        _keys["copies/n2"] = """{"system":"8"}""";
        After(0);

        Assert.Contains("different databases", After(20)!.Problem?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lacks", "extension ip4r 2.4", "lacks the extension ip4r 2.4")]
    [InlineData("reordered", "shop", "collation version")]
    public void Replica_WhoseHostDiffers_IsAnObstacleButKeepsItsScore(string kind, string finding, string reason)
    {
        _keys["keepers/n2"] = $$"""{"{{kind}}":["{{finding}}"]}""";
        After(0);

        var report = After(2)!;

        Assert.Equal(("1", Takeover.Code), (report.Score, report.Problem?.Code));
        Assert.Contains(reason, report.Obstacle?.Reason, StringComparison.Ordinal);
        _keys["keepers/n1"] = _keys["keepers/n2"];
        Assert.Null(After(1)!.Obstacle);
    }

    [Fact]
    public void Replica_WithADamagedCopy_IsNeverPromoted()
    {
        _keys["keepers/n2"] = """{"damage":["a page has a wrong checksum"]}""";

        Assert.Equal("-INFINITY", After(0)!.Score);
    }

    [Theory]
    [InlineData("""{"slots":["copied"]}""", null)]
    [InlineData("""{"slots":["copied","new"]}""", "it has no copy of the replication slots new yet")]
    [InlineData("""{"slots":["copied","new"],"uncopyable_slots":["new"]}""", null)]
    public void Replica_IsNoTargetOfAMove_UntilItHasEachSlotThatCanBeCopied(string primary, string? obstacle)
    {
        (_keys["keepers/n1"], _keys["keepers/n2"]) = (primary, """{"slots":["copied"]}""");
        After(0);

        Assert.Equal(obstacle, After(2)!.Obstacle?.Reason);
    }

    [Fact]
    public void Replica_NamesWhatItsPromotionWouldLose()
    {
        _keys["keepers/n1"] = """{"slots":["copied","new"]}""";
        _keys["keepers/n2"] = """{"slots":["copied"],"unlogged":["shop.public.sessions"]}""";
        After(0);

        Assert.Equal(
            "loses the replication slots new, of which it has no copy, and empties the unlogged tables"
            + " shop.public.sessions",
            After(2)!.Caveat);
    }

    [Theory]
    [InlineData("""{"backup":{"state":"ok","last":1800000000}}""", "primary; last backup 2027-01-15 08:00:00Z", null)]
    [InlineData("""{"backup":{"state":"idle","last":0}}""", "primary; no backup yet", "MK-POSTGRES-BACKUP")]
    [InlineData("""{"unarchived":true}""", "primary", "MK-POSTGRES-BACKUP")]
    [InlineData("""{"ignored":["work_mem"]}""", "primary", "MK-PATRONI-MEMBER")]
    [InlineData("""{"lost_slots":["feed"]}""", "primary", "MK-PATRONI-MEMBER")]
    [InlineData("""{"reordered":["shop"]}""", "primary", "MK-POSTGRES-DATA")]
    public void Primary_ShowsItsBackupsAndWhatItsKeeperFinds(string keeper, string detail, string? code)
    {
        (_keys["leader"], _keys["keepers/n2"]) = ("n2", keeper);

        var report = _watch.Report(new(_keys), isPromoted: true)!;

        Assert.Equal((detail, code), (report.Detail, report.Problem?.Code));
    }

    private void LosePrimary()
    {
        _keys.Remove("leader");
        _keys.Remove("members/n1");
    }

    private void Change(string key, string old, string changed) =>
        _keys[key] = _keys[key].Replace(old, changed, StringComparison.Ordinal);

    private GatewayReport? After(int seconds)
    {
        _time.Advance(TimeSpan.FromSeconds(seconds));
        return _watch.Report(new(_keys), isPromoted: false);
    }
}
