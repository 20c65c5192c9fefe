using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Migration;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>
/// However a migration ends, the guest never runs on both hosts, and the drivers leave at most one process and one
/// primary without any help from the core.
/// </summary>
public sealed class MigrationTests : IDisposable
{
    private const string OnSource = "source: running a.open b.open";
    private const string OnDestination = "destination: running a.open b.open";

    private readonly ModelMigration _move = new();

    public static TheoryData<MigrationStep> StepsBeforeTheSourceEnds =>
        [MigrationStep.Shared, MigrationStep.Copying, MigrationStep.Sent, MigrationStep.Finished];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ModelHost Source => _move.Source;

    private ModelHost Destination => _move.Destination;

    public void Dispose() => _move.Dispose();

    [Fact]
    public async Task Migration_ThereAndBack_LeavesOnePrimaryEachTime()
    {
        Assert.Null(await _move.RunAsync(Source, Cancellation));
        await AssertSettlesAsync(OnDestination);

        Assert.Null(await _move.RunAsync(Destination, Cancellation));
        await AssertSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Guest_ThatWasPaused_ArrivesPaused()
    {
        Source.State = ModelHost.Paused;

        Assert.Null(await _move.RunAsync(Source, Cancellation));

        await AssertSettlesAsync("destination: paused (user) a.open b.open");
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task Migration_UnderWay_IsLeftAloneByTheRecovery(MigrationStep step)
    {
        After(step, () => Task.WhenAll(Source.LookAsync(), Destination.LookAsync()));

        Assert.Null(await _move.RunAsync(Source, Cancellation));

        await AssertSettlesAsync(OnDestination);
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task Network_IsCut_TheGuestContinuesOnTheSource(MigrationStep step)
    {
        After(step, _move.CutNetwork);

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Network_IsCutBeforeTheHandover_NoProcessIsLeftAndTheGuestCanStartAnywhere()
    {
        After(MigrationStep.Confirmed, _move.CutNetwork);

        await AssertFailsAndSettlesAsync("");
    }

    [Theory]
    [InlineData(MigrationStep.Copying)]
    [InlineData(MigrationStep.Finished)]
    public async Task Migration_TakesTooLong_IsCancelledBeforeItsTimeout(MigrationStep step)
    {
        After(step, () => _move.SourceTime.Advance(ModelMigration.Timeout * 0.95));

        Assert.Contains("too slow", await _move.RunAsync(Source, Cancellation), StringComparison.Ordinal);

        await AssertSettlesAsync(OnSource);
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task SourceDriver_IsEndedAndDoesNothingMore_TheNextOneCleansUp(MigrationStep step)
    {
        using var deadline = new CancellationTokenSource();
        After(step, deadline.Cancel);

        Assert.NotNull(await _move.RunAsync(Source, deadline.Token));
        Source.RestartDriver();

        await AssertSettlesAsync(OnSource);
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task DestinationDriver_IsEndedAndDoesNothingMore_TheNextOneCleansUp(MigrationStep step)
    {
        After(step, async () =>
        {
            Destination.Files.Migrations.Turns.InterruptAll();
            await _move.Reception;
            Assert.True(Destination.Volumes.IsShared("a"), "the old driver has cleaned up, so this shows nothing");
            Destination.RestartDriver();
        });

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Source_StandsStill_TheDestinationGivesUpByItself()
    {
        After(MigrationStep.Copying, async () =>
        {
            _move.DestinationTime.Advance(ModelMigration.Timeout);
            await _move.Reception;
            Assert.Equal($"{OnSource} a.shared b.shared", _move.Summary);
        });

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task SourceLibvirt_IsRestarted_TheGuestContinuesOnTheSource(MigrationStep step)
    {
        After(step, () => Source.IsLibvirtDown = true);

        Assert.NotNull(await _move.RunAsync(Source, Cancellation));
        await _move.LetDriversLookAsync();
        Assert.DoesNotMatch("destination|allowed", _move.Summary);
        Source.IsLibvirtDown = false;

        await AssertSettlesAsync(OnSource);
    }

    [Theory]
    [MemberData(nameof(StepsBeforeTheSourceEnds))]
    public async Task DestinationLibvirt_IsDown_ItsProcessIsEndedWithoutIt(MigrationStep step)
    {
        After(step, () => Destination.IsLibvirtDown = true);

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Destination_CannotResumeTheGuestAfterTheHandover_ALaterDriverDoes()
    {
        After(MigrationStep.Confirmed, () => Destination.IsLibvirtDown = true);

        Assert.Null(await _move.RunAsync(Source, Cancellation));
        await _move.LetDriversLookAsync();
        Assert.Equal(ModelHost.Paused, Destination.State);
        Destination.IsLibvirtDown = false;
        Destination.RestartDriver();

        await AssertSettlesAsync(OnDestination);
    }

    [Fact]
    public async Task Libvirt_ReportsSuccessButKeepsTheSource_TheGuestIsNotHandedOver()
    {
        Source.KeepsSource = true;

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Theory]
    [InlineData("source")]
    [InlineData("destination")]
    public async Task SecondVolume_CannotBeShared_TheFirstIsNotLeftShared(string host)
    {
        await File.WriteAllTextAsync((host == "source" ? Source : Destination).PathOf("b.refuses"), "", Cancellation);

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Hook_OfAKilledDriver_SharesAVolumeAfterTheCleanup_ThatIsUndoneToo()
    {
        After(MigrationStep.Shared, _move.CutNetwork);
        await AssertFailsAndSettlesAsync(OnSource);

        await Destination.Volumes.ShareAsync("web", ["a"], Cancellation);

        await AssertSettlesAsync(OnSource);
    }

    [Fact]
    public async Task Volume_OfARunningGuest_IsNeitherOpenedNorClosedForAnother()
    {
        await Source.Volumes.OpenAsync("web", ["a"], Cancellation);

        await Assert.ThrowsAsync<ResourceActionException>(() => Source.Volumes.OpenAsync("twin", ["a"], Cancellation));
        await Source.Volumes.CloseAsync("twin", ["a"], Cancellation);

        await AssertSettlesAsync(OnSource);
    }

    [Theory]
    [InlineData(ResourceAction.Monitor)]
    [InlineData(ResourceAction.Start)]
    [InlineData(ResourceAction.Stop)]
    public async Task Core_ActsOnTheDestinationAfterLosingTheSource_FindsNoCopy(ResourceAction action)
    {
        After(MigrationStep.Finished, async () =>
        {
            using var turn = await AdmitAsync(Destination, action);
            Assert.DoesNotContain("destination", _move.Summary, StringComparison.Ordinal);
        });

        await AssertFailsAndSettlesAsync(OnSource);
    }

    [Fact]
    public async Task MigrateFrom_OvertakesTheHandover_WaitsForIt()
    {
        Task<IDisposable?> admitted = null!;
        After(MigrationStep.Confirmed, () => { admitted = AdmitAsync(Destination, ResourceAction.MigrateFrom); });

        Assert.Null(await _move.RunAsync(Source, Cancellation));

        using var turn = await admitted;
        Assert.Equal(ModelHost.Running, Destination.State);
    }

    [Fact]
    public async Task Destination_AlreadyHasAProcessOfTheGuest_RefusesAndLeavesItAlone()
    {
        Destination.State = ModelHost.Paused;

        Assert.Contains("already has", await _move.RunAsync(Source, Cancellation), StringComparison.Ordinal);

        await AssertSettlesAsync($"{OnSource}; destination: paused (user)");
    }

    [Fact]
    public async Task Guest_PausedByHandAfterItsMigration_StaysPaused()
    {
        Assert.Null(await _move.RunAsync(Source, Cancellation));
        await _move.Reception;

        Destination.State = ModelHost.Paused;

        (await AdmitAsync(Destination, ResourceAction.Stop))!.Dispose();
        await AssertSettlesAsync("destination: paused (user) a.open b.open");
    }

    [Fact]
    public void Record_OfADeletedGuest_NoLongerSpeaksForAVolumeThatAnotherGuestMigrates()
    {
        var records = Source.Files.Migrations;
        records.Begin(new(new("deleted", Guid.NewGuid()), ["a"], MigrationPhase.Ended));
        records.Begin(new(new("other", Guid.NewGuid()), ["c"], MigrationPhase.Ended));

        records.Begin(new(ModelMigration.Process, ["a", "b"], MigrationPhase.Leaving));

        Assert.Equal(["other", "web"], records.Guests.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("guest", "../web")]
    [InlineData("volumes", "a,../b")]
    [InlineData("uuid", "web")]
    [InlineData("seconds", "0")]
    public void Command_WithAMalformedArgument_IsRefusedByName(string name, string value)
    {
        var arguments = new Dictionary<string, string>
        {
            ["guest"] = "web",
            ["volumes"] = "a",
            ["uuid"] = $"{Guid.NewGuid()}",
            ["seconds"] = "60",
            [name] = value,
        };
        var migration = new IncomingMigration(Destination.Files, Destination.Volumes, Destination, _move.SourceTime);

        Assert.Contains(
            name, Assert.Throws<AgentArgumentException>(() => migration.Expect(arguments)).Message,
            StringComparison.Ordinal);
    }

    private static Task<IDisposable?> AdmitAsync(ModelHost host, ResourceAction action) =>
        host.Recovery.AdmitAsync(ModelMigration.Process, action, ModelMigration.Timeout, Cancellation);

    private void After(MigrationStep step, Func<Task> act) =>
        Source.After = reached => reached == step ? act() : Task.CompletedTask;

    private void After(MigrationStep step, Action act) => After(step, () =>
    {
        act();
        return Task.CompletedTask;
    });

    private async Task AssertFailsAndSettlesAsync(string expected)
    {
        Assert.NotNull(await _move.RunAsync(Source, Cancellation));
        await AssertSettlesAsync(expected);
    }

    private async Task AssertSettlesAsync(string expected)
    {
        await _move.LetDriversLookAsync();
        Assert.Equal(expected, _move.Summary);
    }
}
