using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic.Tests;

public sealed class UpkeepPolicyTests
{
    private static readonly DateTime NewYear = new(2027, 1, 1, 2, 0, 0, DateTimeKind.Utc);

    private static readonly DateTime Now = NewYear.AddDays(100);

    private readonly List<Snapshot> _snapshots = [];

    private RepositoryContents Contents => new("nas", _snapshots);

    [Fact]
    public void Retention_KeepsTheLastOnes_AndTheLastOfEachDayWeekAndMonth()
    {
        foreach (var half in Enumerable.Range(0, 2 * 70))
        {
            BackUp(day: 1 + (half / 2.0), new(Last: 2, Days: 3, Weeks: 3, Months: 3));
        }

        Assert.Equal(["01-31 14", "02-28 14", "03-07 14", "03-09 14", "03-10 14", "03-11 02", "03-11 14"], Kept());
    }

    [Fact]
    public void Retention_FollowsThePolicyOfTheNewestBackup()
    {
        BackUp(day: 1, new(1));
        BackUp(day: 2, new(1));
        BackUp(day: 3, new(2));

        Assert.Equal(["01-02 02", "01-03 02"], Kept());
    }

    [Fact]
    public void Retention_LeavesWhatIsManualMarkedOrOfAnotherSeriesGuestOrCluster()
    {
        BackUp(day: 1, policy: null);
        BackUp(day: 2, new(1));
        var marked = new Dictionary<string, string>(_snapshots[^2].Tags) { ["keep"] = "" };
        _snapshots[^2] = _snapshots[^2] with { Tags = marked };
        BackUp(day: 3, new(1), series: "earlier");
        BackUp(day: 4, new(1), guest: "mail");
        BackUp(day: 5, new(1), cluster: "other");
        BackUp(day: 6, new(1), cluster: "other");
        BackUp(day: 7, new(1));

        Assert.Empty(UpkeepPolicy.Expired(Contents, "lab", Now));
    }

    [Fact]
    public void CutOffBackup_PushesNoGoodOneOut_AndIsRemovedOnceAnotherHasBegun()
    {
        BackUp(day: 1, new(1));
        _snapshots.Add(TestRepository.Image("earlier", NewYear.AddDays(1)));
        _snapshots.Add(TestRepository.Image("running", NewYear.AddDays(2)));

        Assert.Equal(["earlier image"], UpkeepPolicy.Expired(Contents, "lab", Now).Select(one => one.Id));
        Assert.Single(Contents.Below(new("nas")));
    }

    [Fact]
    public void Backup_ThatHasLostAnImage_DoesNotCount_AndStaysUntilAllGoodOnesAreNewer()
    {
        Array.ForEach([1, 2, 3], day => BackUp(day, new(1)));
        _snapshots.RemoveAll(one => one.Id is "1 image" or "3 image");

        Assert.Equal(["01-02 02"], Kept());
        Assert.Equal(["1 manifest"], UpkeepPolicy.Expired(Contents, "lab", Now).Select(one => one.Id));
    }

    [Fact]
    public void Backup_ThatIsDatedInTheFuture_PushesNoRealOneOut()
    {
        BackUp(day: 1, new(1));
        BackUp(day: 200, new(1));

        Assert.Empty(UpkeepPolicy.Expired(Contents, "lab", Now));
    }

    [Fact]
    public void Locks_AreAbandoned_OnlyIfNoneHasBeenReplacedForHalfAnHour()
    {
        var time = new ManualTime();
        var locks = new LockWatch(time);

        Assert.False(locks.AreAllAbandoned(["dead", "living"]));
        time.Advance(TimeSpan.FromMinutes(30));
        Assert.False(locks.AreAllAbandoned(["dead", "replaced"]));
        Assert.True(locks.AreAllAbandoned(["dead"]));
    }

    [Theory]
    [InlineData("7", false, 8)]
    [InlineData("30", false, 1)]
    [InlineData("7", true, 7)]
    public void Check_ReadsTheNextPart_UnlessTheLastOneHasFailed(string last, bool hasFailed, int next)
    {
        var tags = new Dictionary<string, string> { ["check"] = "10", ["part"] = last };
        tags[hasFailed ? "damaged" : "other"] = "true";
        _snapshots.Add(new("last", "lab", NewYear, "check", tags));
        _snapshots.Add(new("misdated", "lab", Now, "check", new Dictionary<string, string> { ["check"] = "9" }));

        Assert.Equal(next, UpkeepPolicy.NextPart(Contents));
    }

    [Fact]
    public void Upkeep_IsNeverDueForAClusterThatOnlyRestores()
    {
        BackUp(day: 1, new(1));

        Assert.Equal(NewYear.AddDays(1), UpkeepPolicy.DueOf(Contents, "lab", NewYear));
        Assert.Null(UpkeepPolicy.DueOf(Contents, "other", NewYear));
    }

    [Theory]
    [InlineData("8 Secondary partial", true)]
    [InlineData("8 Primary complete", false)]
    public void Restore_IsUnderWay_UntilACopyOfItsVolumeIsComplete(string report, bool isUnderWay)
    {
        var volume = new ResourceFacts { Name = "disk", Agent = "drbd:volume", States = { ["n1"] = default } };
        volume.Parameters["image"] = "nas:lab/web/20270101T020000Z/disk.raw";
        var facts = new GetFactsResponse { Resources = { volume }, Hosts = { new HostFacts() } };
        facts.Hosts[0].Attributes["volume:disk"] = report;

        Assert.Equal(isUnderWay, UpkeepPolicy.IsBeingRestored("nas", facts));
    }

    [Theory]
    [InlineData("/mnt/nas", true)]
    [InlineData("sftp:backup@nas:/srv/guests", true)]
    [InlineData("sftp://backup@nas:2222//srv/guests", true)]
    [InlineData("s3:https://nas:9000/guests", true)]
    [InlineData("sftp://backup:secret@nas//srv", false)]
    [InlineData("s3:https://id:secret@nas/guests", false)]
    [InlineData("rclone:remote:", false)]
    [InlineData("guests", false)]
    public void Location_IsADirectorySftpOrS3_WithoutAPassword(string location, bool isTaken) =>
        Assert.Equal(isTaken, RepositoryPath.IsLocation(location));

    private void BackUp(
        double day, KeepPolicy? policy, string series = "", string guest = "web", string cluster = "lab")
    {
        var image = TestRepository.Image($"{day}", NewYear.AddDays(day - 1), guest, cluster);
        _snapshots.AddRange(image, TestRepository.ManifestOf(image, policy, series));
    }

    private IEnumerable<string> Kept() =>
        new RepositoryContents("nas", [.. _snapshots.Except(UpkeepPolicy.Expired(Contents, "lab", Now))])
            .Below(new("nas")).Select(backup => $"{backup.Time:MM-dd HH}");
}
