using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The cluster far backs the guest mail up to the repository nas.</summary>
public sealed class StandbyCopyTests
{
    private static readonly JobSpec Refresh = new() { FollowGuest = new() { Guest = "mail" } };

    private readonly GuestPair _pair = new() { IsFilled = true };

    private IDictionary<string, string> Mail => _pair.ParametersOf("mail");

    [Fact]
    public async Task Copy_IsDisabled_AndKeepsItsDisksUntilTheNewerOnesAreComplete()
    {
        await FollowAsync();
        var listed = _pair.Listed("mail");
        Assert.Equal((true, 1000, "nas:far/mail"), (listed.Disabled, listed.CopyTime.Seconds, listed.Follows));

        (_pair.Backup.Time.Seconds, _pair.IsFilled) = (2000, false);
        await _pair.StartAsync(Refresh);
        Assert.Equal("mail-disk0b", Mail["volumes"]);
        _pair.IsFilled = true;
        await _pair.StepAsync();

        Assert.Equal(("mail-disk0c", "br7"), (Mail["volumes"], Mail["bridges"]));
        Assert.Equal((JobState.Succeeded, 2000), (_pair.Job.State, _pair.Listed("mail").CopyTime.Seconds));
        Assert.Equal(["mail-disk0b"], _pair.Destroyed);
    }

    [Theory]
    [InlineData(1000, true, JobState.Succeeded)]
    [InlineData(500, true, JobState.Succeeded)]
    [InlineData(2000, false, JobState.Failed)]
    public async Task Copy_IsNeverReplacedByAnOlderOrDamagedBackup(int time, bool isVerified, JobState end)
    {
        await FollowAsync();

        (_pair.Backup.Time.Seconds, _pair.Backup.Verified) = (time, isVerified);
        await _pair.StartAsync(Refresh);

        Assert.Equal((end, "mail-disk0b"), (_pair.Job.State, Mail["volumes"]));
    }

    [Fact]
    public async Task Copy_ThatIsFollowedAgain_IsNotReplacedByAnOlderBackup()
    {
        await FollowAsync();

        _pair.Backup.Time.Seconds = 500;
        await FollowAsync();

        Assert.Equal((JobFailureKind.Refused, "mail-disk0b"), (_pair.Job.Failure.Kind, Mail["volumes"]));
    }

    [Fact]
    public async Task Disk_OnWhichOneHostHasSeenAGuestRun_IsKeptAlthoughItIsDeclaredAsACopy()
    {
        await FollowAsync();

        _pair.Used.Add("mail-disk0b");
        _pair.Backup.Time.Seconds = 2000;
        await _pair.StartAsync(Refresh);

        Assert.Equal("mail-disk0c", Mail["volumes"]);
        Assert.Empty(_pair.Destroyed);
    }

    [Fact]
    public async Task TakeOver_DuringARefresh_KeepsTheGuestOnItsDisks()
    {
        await FollowAsync();
        (_pair.Backup.Time.Seconds, _pair.IsFilled) = (2000, false);
        await _pair.StartAsync(Refresh);
        Assert.Equal("older", Assert.Single((await TakeOverAsync(older: false)).Mistakes).Field);

        await TakeOverAsync(older: true);
        _pair.IsFilled = true;
        await _pair.StepAsync();

        Assert.Equal(JobFailureKind.Conflict, _pair.Job.Failure.Kind);
        Assert.Equal(("mail-disk0b", "nas"), (Mail["volumes"], Mail["backup-repository"]));
        Assert.False(_pair.Listed("mail").Disabled);
        Assert.Equal(["mail-disk0c"], _pair.Destroyed);
    }

    [Fact]
    public async Task TakeOver_WithoutAConfirmation_IsRefused()
    {
        await FollowAsync();

        var answer = await _pair.ApplyAsync(new() { TakeOver = new() });

        Assert.Equal("originals_are_off", Assert.Single(answer.Mistakes).Field);
    }

    [Fact]
    public async Task WayBack_NeedsTheOriginalOff_AndKeepsItsOwnDisks()
    {
        var follow = new JobSpec { FollowGuest = new() { Guest = "web", Backups = "nas:far/web" } };
        await _pair.StartAsync(follow);
        Assert.Equal(JobFailureKind.Refused, _pair.Job.Failure.Kind);

        _pair.Objects["Resource/web"].Resource.TargetRole = TargetRole.Stopped;
        await _pair.StartAsync(follow);

        Assert.Equal(("web-disk0b", 0), (_pair.ParametersOf("web")["volumes"], _pair.TiesTo("web-disk0")));
        Assert.Empty(_pair.Destroyed);
    }

    [Theory]
    [InlineData("nas:lab/mail")]
    [InlineData("nas:far/mail/20270101T020000Z")]
    [InlineData("nas:")]
    public async Task Path_ThatIsNotOfThisGuestFromAnotherCluster_IsRefused(string path)
    {
        await FollowAsync(path);

        Assert.Equal(JobFailureKind.Invalid, _pair.Job.Failure.Kind);
    }

    private Task<ExpandResponse> TakeOverAsync(bool older) =>
        _pair.ApplyAsync(new() { TakeOver = new() { OriginalsAreOff = true, Older = older } });

    private Task FollowAsync(string path = "nas:far/mail")
    {
        (_pair.Backup.Guest, _pair.Backup.Path) = ("mail", "nas:far/mail/1");
        _pair.Backup.Parameters["bridges"] = "br0";
        return _pair.StartAsync(
            new() { FollowGuest = new() { Guest = "mail", Backups = path, Pool = "fast", Bridges = { "br7" } } });
    }
}
