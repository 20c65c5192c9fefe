using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The guest web has a network card and a backup.</summary>
public sealed class RestoreTrialTests
{
    private readonly GuestPair _pair = new() { IsFilled = true };

    public RestoreTrialTests()
    {
        _pair.ParametersOf("web")["backup-directory"] = "/b";
        _pair.Backup.Parameters["bridges"] = "br0";
    }

    [Theory]
    [InlineData(false, "writes", JobState.Succeeded)]
    [InlineData(true, "agent", JobState.Succeeded)]
    [InlineData(true, "writes", JobState.Failed)]
    [InlineData(false, "", JobState.Failed)]
    public async Task Copy_BootsWithoutANetwork_AndIsDestroyedWhateverComesOfIt(bool frozen, string sign, JobState end)
    {
        _pair.Backup.Frozen = frozen;
        await StartAsync();
        var trial = _pair.ParametersOf("web-trial");
        Assert.DoesNotContain("bridges", trial.Keys);

        _pair.Attributes["booted:web-trial"] = $"{trial["instance-id"]} {sign}";
        _pair.Now = new() { Seconds = 3600 };
        await _pair.StepAsync();

        Assert.Equal(end, _pair.Job.State);
        Assert.Equal(["web-trial-disk0"], _pair.Destroyed);
        Assert.DoesNotContain(_pair.Objects.Keys, title => title.Contains("trial", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Sign_OfAnEarlierTrial_ProvesNothing()
    {
        _pair.Attributes["booted:web-trial"] = "earlier agent";

        await StartAsync();

        Assert.Equal((JobState.Running, JobPhase.Booting), (_pair.Job.State, _pair.Job.Phase));
    }

    [Fact]
    public async Task Copy_ThatACancelledTestHasLeft_IsNotTouchedByTheNext()
    {
        await StartAsync();

        await StartAsync();

        Assert.Equal(JobFailureKind.Refused, _pair.Job.Failure.Kind);
        Assert.Empty(_pair.Destroyed);
    }

    private Task StartAsync() => _pair.StartAsync(new() { TestRestore = new() { Guest = "web" } });
}
