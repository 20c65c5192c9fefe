using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>Snapshots, clones and further disks of the guest web.</summary>
public sealed class GuestSnapshotTests
{
    private static readonly GuestSnapshotJob Before = new() { Guest = "web", Name = "before" };

    private readonly GuestPair _pair = new() { IsFilled = true };

    [Fact]
    public async Task Snapshot_CountsOnlyWhenItsSourceHasServedOneMomentToTheEnd()
    {
        await _pair.StartAsync(new() { SnapshotGuest = Before });
        Assert.Equal(JobPhase.Writing, _pair.Job.Phase);
        Assert.Empty(_pair.Listed("web").Snapshots);

        await _pair.EndExportAsync("done 500");

        var snapshot = Assert.Single(_pair.Listed("web").Snapshots);
        Assert.Equal(("before", 500, "web-disk0b"), (snapshot.Name, snapshot.Time.Seconds, snapshot.Volumes[0]));
        Assert.Equal(JobState.Succeeded, _pair.Job.State);
    }

    [Theory]
    [InlineData("failed it has moved", "it has moved")]
    [InlineData(null, "driver has been lost")]
    public async Task Snapshot_WhoseExportBreaksOff_IsDestroyed(string? report, string words)
    {
        await _pair.StartAsync(new() { SnapshotGuest = Before });

        _pair.Attributes["export:web"] = report is null ? "- idle" : $"{_pair.Job.Checkpoint.Mark} {report}";
        await _pair.StepAsync();

        Assert.Contains(words, _pair.Job.Failure.Message, StringComparison.Ordinal);
        Assert.Equal(["web-disk0b"], _pair.Destroyed);
        Assert.Equal(["web-disk0"], _pair.Volumes);
    }

    [Fact]
    public async Task Snapshot_WhoseHostIsLost_EndsAtOnce_AndNamesWhatIsLeft()
    {
        await _pair.StartAsync(new() { SnapshotGuest = Before });

        _pair.Lost = "a";
        await _pair.StepAsync();

        Assert.Equal(JobState.Failed, _pair.Job.State);
        Assert.Contains("web-disk0b", _pair.Job.Situation, StringComparison.Ordinal);
        Assert.Empty(_pair.Listed("web").Snapshots);
    }

    [Fact]
    public async Task FailedJob_LeavesAVolumeThatAGuestWasGivenMeanwhile()
    {
        await _pair.StartAsync(new() { SnapshotGuest = Before });

        _pair.ParametersOf("web")["volumes"] = "web-disk0b";
        await _pair.StepAsync();

        Assert.Equal(JobState.Failed, _pair.Job.State);
        Assert.Empty(_pair.Destroyed);
    }

    [Fact]
    public async Task Rollback_PutsTheGuestOnTheSnapshotWithoutItsLaterDisk_AndDestroysNothing()
    {
        await SnapshotAsync();
        await _pair.StartAsync(new() { AddDisk = new() { Guest = "web", Pool = "fast", Size = "16M" } });
        Assert.Equal(("web-disk1", 3), (_pair.ParametersOf("web")["added-volumes"], _pair.TiesTo("web-disk1")));

        await _pair.StartAsync(new() { RevertGuest = new() { Guest = "web", Snapshot = "before" } });
        _pair.InUse = "web-disk0b";
        await _pair.StepAsync();

        Assert.Equal(JobState.Succeeded, _pair.Job.State);
        Assert.Equal(["web-disk0b"], GuestVolumes.Of(_pair.Objects["Resource/web"]));
        Assert.Contains("generation-id", _pair.ParametersOf("web").Keys);
        Assert.Empty(_pair.Objects["Resource/web-disk0b"].Metadata.Annotations);
        Assert.Empty(_pair.Destroyed);
    }

    [Fact]
    public async Task Snapshot_KeepsItsGuestFromBeingDeleted_UntilItIsDestroyed()
    {
        await SnapshotAsync();
        Assert.Single((await _pair.ApplyAsync(new() { DeletedGuest = "web" })).Mistakes);

        await _pair.StartAsync(new() { DeleteSnapshot = Before });

        Assert.Equal(["web-disk0b"], _pair.Destroyed);
        Assert.Empty((await _pair.ApplyAsync(new() { DeletedGuest = "web" })).Mistakes);
    }

    [Fact]
    public async Task Clone_IsDeclaredWhenItsDisksAreComplete_WithNothingThatIdentifiesTheOriginal()
    {
        string[] identity = ["bridges", "next.bridges", "mac-addresses", "backup-directory", "system-uuid"];
        Array.ForEach(identity, name => _pair.ParametersOf("web")[name] = "its own");
        _pair.ParametersOf("web")["next.memory"] = "4G";
        await _pair.StartAsync(new() { CloneGuest = new() { Guest = "web", Name = "twin" } });
        Assert.DoesNotContain("Resource/twin", _pair.Objects);

        await _pair.EndExportAsync("done 500");

        var twin = _pair.ParametersOf("twin");
        Assert.Equal((JobState.Succeeded, "twin-disk0", "4G"), (_pair.Job.State, twin["volumes"], twin["memory"]));
        Assert.DoesNotContain("its own", twin.Values);
    }

    private async Task SnapshotAsync()
    {
        await _pair.StartAsync(new() { SnapshotGuest = Before });
        await _pair.EndExportAsync("done 500");
    }
}
