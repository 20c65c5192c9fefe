using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>How guests end, with the real libvirt and QEMU.</summary>
public sealed class RealGuestStopTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    private const string Recurring = "interval=10000";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Stop_OfAGuestThatShutsDown_HasClosedItsVolumeAndReportsNothing()
    {
        var guest = await host.StartAsync("clean", LibvirtHost.Obedient);

        var stopped = await host.DoAsync(guest, ResourceAction.Stop);

        Assert.Equal((Outcome.Ok, "", ""), (stopped.Outcome, stopped.Reason, ProblemIn(stopped)));
        Assert.False(File.Exists(host.PathOf("clean.open")));
    }

    [Fact]
    public async Task Stop_WhileAVolumeIsHeldOpen_Succeeds_AndEvenALaterDriverClosesIt()
    {
        var guest = await host.StartAsync("held", LibvirtHost.Obedient);
        await host.RunAsync("touch held.held");

        var stopped = await host.DoAsync(guest, ResourceAction.Stop);

        Assert.Equal((Outcome.Ok, ResourceState.Stopped), (stopped.Outcome, stopped.State));
        Assert.Matches("MK-GUEST-CLEANUP .*held open", ProblemIn(stopped));
        await host.ReplaceDriverAsync();
        await host.ReportsAsync("problem:held", "warning MK-GUEST-CLEANUP");
        await host.RunAsync("touch held.shared");
        await host.ReportsAsync("problem:held", "critical MK-GUEST-CLEANUP .*written on both hosts");
        await host.RunAsync("rm held.held held.shared");
        await host.ReportsAsync("problem:held", "^$");
        Assert.False(File.Exists(host.PathOf("held.open")));
    }

    [Fact]
    public async Task Start_WhileTheCleanupAfterItsLastStopHangs_TakesItsVolumeBack()
    {
        var guest = await host.StartAsync("again", LibvirtHost.Deaf, "shutdown-timeout=1s");
        await host.RunAsync("touch again.hangs");
        Assert.Equal(Outcome.Ok, (await host.DoAsync(guest, ResourceAction.Stop, seconds: 30)).Outcome);

        Assert.Equal(Outcome.Ok, (await host.DoAsync(guest, ResourceAction.Start)).Outcome);

        await host.RunAsync("rm again.hangs");
        await host.BootedAsync("again", times: 2);
        await host.RunAsync("test -e again.open; test ! -e /run/microkernel-guests/.leftovers/again.note");
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task FiveStopsAtOnce_OfGuestsThatIgnoreTheButton_SucceedWhileLibvirtAndTheirVolumesHang()
    {
        var guests = new List<ExecuteRequest>();
        for (var number = 0; number < 5; number++)
        {
            guests.Add(await host.StartAsync($"five{number}", LibvirtHost.Deaf, "shutdown-timeout=2s"));
            await host.RunAsync($"touch five{number}.hangs");
        }

        await host.RunAsync("kill -STOP $(cat /run/libvirtd.pid)");
        var stops = await Task.WhenAll(guests.Select(guest => host.DoAsync(guest, ResourceAction.Stop, seconds: 36)));
        await host.RunAsync("kill -CONT $(cat /run/libvirtd.pid); rm five?.hangs");

        Assert.All(stops, stop => Assert.Equal((Outcome.Ok, ResourceState.Stopped), (stop.Outcome, stop.State)));
        Assert.All(stops, stop => Assert.Matches("MK-GUEST-POWER-CUT .* within 2s", ProblemIn(stop)));
        await Eventually.TrueAsync(() => Directory.GetFiles(host.PathOf(""), "five?.open") is [], "they are closed");
        Assert.Contains(
            "MK-GUEST-POWER-CUT", ProblemIn(await host.DoAsync(guests[0], ResourceAction.Monitor)),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task PowerOff_DuringAStop_EndsItAtOnceAndDisablesTheGuest()
    {
        var guest = await host.StartAsync("off", LibvirtHost.Deaf, "shutdown-timeout=1h");
        var stop = host.DoAsync(guest, ResourceAction.Stop, seconds: 3660);

        await host.Guests.PowerOffGuestAsync(new() { Guest = "off" }, cancellationToken: Cancel);

        Assert.Equal((Outcome.Ok, ""), ((await stop).Outcome, ProblemIn(await stop)));
        Assert.True(host.Core.IsDisabled("off"));
    }

    [Fact]
    public async Task Stop_OfAPausedGuest_DoesNotWaitForItsShutdown()
    {
        var guest = await host.StartAsync("paused", LibvirtHost.Obedient, "shutdown-timeout=1h");
        await host.RunAsync("virsh suspend paused");

        var stop = host.DoAsync(guest, ResourceAction.Stop, seconds: 3660);

        await Eventually.TrueAsync(() => stop.IsCompleted, "the stop has ended", seconds: 120);
        Assert.Matches("MK-GUEST-POWER-CUT .*was paused", ProblemIn(await stop));
    }

    [Fact]
    public async Task Stop_OfGuestsWithASilentAgent_WaitsOnlyForTheOneThatStillWrites()
    {
        string[] watched = ["profile=linux", "agent-timeout=1m", "shutdown-timeout=1h"];
        var busy = await host.StartAsync("busy", LibvirtHost.Deaf, watched);
        var hung = await host.DeclareAsync("hung", LibvirtHost.Deaf, watched);
        await host.RunAsync("dd if=/dev/zero of=/dev/microkernel/hung count=1 oflag=direct");
        await host.DoAsync(hung, ResourceAction.Start);
        await Eventually.TrueAsync(
            async () => await HasFailedAsync(busy) & await HasFailedAsync(hung), "both are silent", seconds: 180);

        var stopOfBusy = host.DoAsync(busy, ResourceAction.Stop, seconds: 3660);
        var stopOfHung = host.DoAsync(hung, ResourceAction.Stop, seconds: 3660);

        await Eventually.TrueAsync(() => stopOfHung.IsCompleted, "the hung one has stopped", seconds: 180);
        Assert.Equal("running", await host.RunAsync("virsh domstate busy; virsh destroy busy >/dev/null"));
        await stopOfBusy;

        async Task<bool> HasFailedAsync(ExecuteRequest guest) =>
            (await host.DoAsync(guest, ResourceAction.Monitor, 60, Recurring)).Outcome == Outcome.Failed;
    }

    [Fact]
    public async Task Reset_BootsTheGuestAgain_AndIsNoFailure()
    {
        var guest = await host.StartAsync("reset", LibvirtHost.Obedient);

        await host.Guests.ResetGuestAsync(new() { Guest = "reset" }, cancellationToken: Cancel);

        await host.BootedAsync("reset", times: 2);
        Assert.Equal(Outcome.Ok, (await host.DoAsync(guest, ResourceAction.Monitor, 60, Recurring)).Outcome);
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Theory]
    [InlineData("inside", "stay-off", "virsh shutdown inside", true)]
    [InlineData("usual", "restart", "virsh shutdown usual", false)]
    [InlineData("killed", "stay-off", "kill -KILL $pid", false)]
    [InlineData("ended", "stay-off", "kill -TERM $pid", false)]
    public async Task Guest_ThatHasEnded_StaysOffOnlyIfItShutDownAndIsMeantTo(
        string name, string choice, string end, bool staysOff)
    {
        var guest = await host.StartAsync(name, LibvirtHost.Obedient, $"on-shutdown={choice}");
        await host.RunAsync($"pid=$(cat /run/libvirt/qemu/{name}.pid); {end}; tail --pid=$pid -s 0.1 -f /dev/null");

        var seen = await host.DoAsync(guest, ResourceAction.Monitor, 60, Recurring);

        Assert.Equal(
            (staysOff, staysOff ? Outcome.Ok : Outcome.NotRunning), (host.Core.IsDisabled(name), seen.Outcome));
        Assert.Equal(Outcome.NotRunning, (await host.DoAsync(guest, ResourceAction.Monitor, 60, Recurring)).Outcome);
    }

    private static string ProblemIn(ExecuteResponse result) =>
        result.Attributes.Single(one => one.Name.StartsWith("problem:", StringComparison.Ordinal)).Value;
}
