using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The guest web runs on web-disk0, and /b/1 is its backup.</summary>
public sealed class RevertGuestTests
{
    private readonly GuestPair _pair = new();

    private string Volumes => _pair.ParametersOf("web")["volumes"];

    [Fact]
    public async Task Guest_KeepsItsDiskUntilTheCopyIsComplete_AndThatDiskIsNeverDeleted()
    {
        await RevertAsync();
        Assert.Equal((JobPhase.Writing, "web-disk0"), (_pair.Job.Phase, Volumes));
        Assert.Equal("/b/1/web-disk0.qcow2", _pair.ParametersOf("web-disk0b")["image"]);

        _pair.IsFilled = true;
        await _pair.StepAsync();
        Assert.Equal((JobPhase.Settling, "web-disk0b"), (_pair.Job.Phase, Volumes));
        Assert.Equal(3, _pair.TiesTo("web-disk0"));
        Assert.Contains("generation-id", _pair.ParametersOf("web").Keys);

        _pair.InUse = "web-disk0b";
        await _pair.StepAsync();
        Assert.Equal(JobState.Succeeded, _pair.Job.State);
        Assert.Equal((0, 3), (_pair.TiesTo("web-disk0"), _pair.TiesTo("web-disk0b")));
        Assert.Contains("Resource/web-disk0", _pair.Objects);
    }

    [Fact]
    public async Task Guest_WhoseDiskIsLost_IsNotHeldDownByIt()
    {
        _pair.InUse = "";
        _pair.IsFilled = true;

        await RevertAsync();

        Assert.Equal(("web-disk0b", 0), (Volumes, _pair.TiesTo("web-disk0")));
    }

    [Fact]
    public async Task Copy_ThatFails_LeavesTheGuestAsItWas()
    {
        _pair.Obstacle = "the image is damaged";

        await RevertAsync();

        Assert.Equal((JobState.Failed, "web-disk0"), (_pair.Job.State, Volumes));
        Assert.Contains("the image is damaged", _pair.Job.Failure.Details);
    }

    [Fact]
    public async Task Backup_OfAnotherGuest_IsRefused()
    {
        _pair.Backup.Guest = "mail";

        await RevertAsync();

        Assert.Equal(JobFailureKind.Refused, _pair.Job.Failure.Kind);
        Assert.DoesNotContain("Resource/web-disk0b", _pair.Objects);
    }

    [Fact]
    public async Task Guest_ThatGotOtherDisksMeanwhile_IsLeftAlone()
    {
        await RevertAsync();
        _pair.ParametersOf("web")["volumes"] = "web-disk0,more";
        _pair.IsFilled = true;

        await _pair.StepAsync();

        Assert.Equal((JobFailureKind.Conflict, "web-disk0,more"), (_pair.Job.Failure.Kind, Volumes));
    }

    private Task RevertAsync() => _pair.StartAsync(new() { RevertGuest = new() { Guest = "web", Backup = "/b" } });
}
