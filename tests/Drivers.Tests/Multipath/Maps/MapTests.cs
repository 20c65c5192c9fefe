using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Iscsi.Tests;

namespace Microkernel.Drivers.Multipath.Tests.Maps;

/// <summary>
/// The real multipathd over two iSCSI sessions, each to an address of its own. A path is cut by having no route to its
/// address.
/// </summary>
public sealed class MapTests : KernelTarget
{
    private const string Map = "multipath:map";
    private const string Device = "/dev/mapper/images";
    private const string First = "127.0.0.2";
    private const string Second = "127.0.0.3";
    private static readonly TimeSpan LostAfter = TimeSpan.FromSeconds(10);
    private string _wwid = "";

    [Fact]
    public async Task Map_ThatLosesOnePath_GoesOnDegradedAndRecovers()
    {
        await StartAsync("queue");
        var (first, second) = Paths();

        Cut(First);
        await WriteAsync();
        var seen = await SeesAsync("degraded: 1 of at least 2 paths of images work");
        Assert.Equal(ResourceState.Started, seen.State);
        Assert.Contains(first, seen.Reason, StringComparison.Ordinal);
        Assert.DoesNotContain(second, seen.Reason, StringComparison.Ordinal);

        Heal(First);
        await SeesAsync("");
    }

    [Fact]
    public async Task Map_WithoutPathsThatQueues_HoldsIoUntilTheSetTimeThenFails()
    {
        await StartAsync("queue");
        var (first, second) = Paths();
        Cut(First);
        Cut(Second);

        using var write = Write();
        var held = Stopwatch.StartNew();
        await SeesAsync("no path of images works");
        Assert.False(write.HasExited);
        // So that what uses the disk can be stopped, what waits gets an error when the monitor fails.
        await write.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.NotEqual(0, write.ExitCode);
        Assert.True(held.Elapsed > LostAfter / 2, $"it was held for {held.Elapsed} only");
        var seen = await ActAsync(ResourceAction.Monitor, "queue");
        Assert.Equal((Outcome.Failed, ResourceState.Failed), (seen.Outcome, seen.State));

        Heal(First);
        Heal(Second);
        await SeesAsync("");
        await WriteAsync();
    }

    [Fact]
    public async Task Map_WithoutPathsThatFails_FailsIoAtOnce()
    {
        await StartAsync("fail");
        var (first, second) = Paths();
        Cut(First);
        Cut(Second);

        using var write = Write();
        await write.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.NotEqual(0, write.ExitCode);
        Heal(First);
        Heal(Second);
    }

    [Fact]
    public async Task Path_UnderMaintenance_IsNotUsedButTheLastIsKept()
    {
        await StartAsync("queue");
        var (first, second) = Paths();

        await ActAsync(ResourceAction.Reload, "queue", ("maintenance", First));
        var seen = await SeesAsync("degraded: 1 of at least 2 paths of images work");
        Assert.Contains(first, seen.Reason, StringComparison.Ordinal);

        await ActAsync(ResourceAction.Reload, "queue", ("maintenance", $"{First},{second}"));
        await SeesAsync("degraded: 1 of at least 2 paths of images work");

        await ActAsync(ResourceAction.Reload, "queue");
        await SeesAsync("");
    }

    [Fact]
    public async Task Path_ThatIsUsedPastTheMap_IsNamedWithItsUser()
    {
        await StartAsync("queue");
        var (first, _) = Paths();

        Assert.Equal(0, Run("dmsetup", "create", "stray", "--table", $"0 8 linear /dev/{first} 0"));
        await SeesAsync($"stray uses {first} and not images");

        Assert.Equal(0, Run("dmsetup", "remove", "stray"));
        await SeesAsync("");
    }

    [Fact]
    public async Task Portal_OfAPathThatIsNoLongerDeclared_IsLeftWhileTheMapGoesOn()
    {
        await StartAsync("queue");

        await OkAsync(Session, "login", ResourceAction.Reload, Login(("portals", Second)));

        await SeesAsync("degraded: 1 of at least 2 paths of images work");
        await WriteAsync();
    }

    [Fact]
    public async Task Map_ThatIsInUse_IsNotTakenAway()
    {
        await StartAsync("queue");
        Assert.Equal(0, Run("mke2fs", "-q", "-F", Device));
        var folder = Directory.CreateTempSubdirectory("mkm").FullName;
        Assert.Equal(0, Run("mount", Device, folder));

        var refused = await ActAsync(ResourceAction.Stop, "queue");
        Assert.Equal(0, Run("umount", folder));

        Assert.Equal((Outcome.Failed, ResourceState.Started), (refused.Outcome, refused.State));
        Assert.Contains("images is in use", refused.Reason, StringComparison.Ordinal);
        Assert.Equal(Outcome.Ok, (await ActAsync(ResourceAction.Stop, "queue")).Outcome);
        Assert.Equal(Outcome.NotRunning, (await ActAsync(ResourceAction.Monitor, "queue")).Outcome);
        Assert.False(File.Exists(Device));
    }

    [Fact]
    public async Task Map_ThatIsOpenForAMoment_IsRemovedOnceItIsClosed()
    {
        await StartAsync("queue");
        // Stands for udev, which reads a disk after it was written to.
        var script = $"exec <{Device}; echo open; sleep 3";
        using var reader = Subprocess.Start(
            new ProcessStartInfo("sh", ["-c", script]) { RedirectStandardOutput = true });
        Assert.Equal("open", await reader.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken));

        var stopped = await ActAsync(ResourceAction.Stop, "queue");

        Assert.Equal((Outcome.Ok, ResourceState.Stopped), (stopped.Outcome, stopped.State));
        Assert.False(File.Exists(Device));
    }

    [Fact]
    public async Task Map_ThatAProgramKeepsOpen_StaysStartedAndKeepsWorking()
    {
        await StartAsync("queue");
        using var open = File.OpenHandle(Device);

        var refused = await ActAsync(ResourceAction.Stop, "queue");

        Assert.Equal((Outcome.Failed, ResourceState.Started), (refused.Outcome, refused.State));
        Assert.Contains("a program that has it open", refused.Reason, StringComparison.Ordinal);
        await WriteAsync();
    }

    protected override void Configure(DriverHostBuilder builder) => builder.AddResources(MultipathAgents.Create);

    protected override async Task CleanAsync()
    {
        Heal(First);
        Heal(Second);
        if (_wwid.Length > 0)
        {
            await ActAsync(ResourceAction.Stop, "queue");
        }
    }

    private static Process Write() => Subprocess.Start(
        "dd", ["if=/dev/zero", $"of={Device}", "bs=4k", "count=4", "oflag=direct", "conv=nocreat", "status=none"]);

    private static async Task WriteAsync()
    {
        using var write = Write();
        await write.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, write.ExitCode);
    }

    private static (string First, string Second) Paths()
    {
        var devices = Disks().Select(link => Path.GetFileName(new FileInfo(link).LinkTarget!)).ToList();
        Assert.Equal(2, devices.Count);
        return (devices[0], devices[1]);
    }

    private static void Cut(string portal) =>
        Assert.Equal(0, Run("ip", "route", "add", "blackhole", portal, "table", "local"));

    private static void Heal(string portal) => Run("ip", "route", "del", "blackhole", portal, "table", "local");

    private async Task StartAsync(string policy)
    {
        Assert.SkipUnless(Run("pgrep", "-x", "multipathd") == 0, "multipathd does not run");
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login(
            ("replacement-timeout", "5s"), ("noop-interval", "2s"), ("noop-timeout", "5s")));
        // A portal that did not answer at once is tried again.
        await Eventually.TrueAsync(() => Disks().Count == 2, "a session at each portal", seconds: 120);
        _wwid = (await Subprocess.RunAsync("/lib/udev/scsi_id", "-g", "-u", $"/dev/{Paths().First}"))
            .Succeeded().Trim();
        var started = await ActAsync(ResourceAction.Start, policy);
        Assert.True(started is { Outcome: Outcome.Ok, Reason: "" }, $"{started.Outcome}: {started.Reason}");
    }

    private Task<ExecuteResponse> ActAsync(
        ResourceAction action, string policy, params (string, string)[] more) => Driver.ActAsync(
            Map, "images", action,
            [("wwid", _wwid), ("alias", "images"), ("no-path-retry", policy),
                ("lost-after", AgentDuration.Format(LostAfter)), .. more]);

    /// <summary>Waits until the state stream has told a reason that begins so.</summary>
    private async Task<ResourceChange> SeesAsync(string reason)
    {
        using var stream = Driver.Driver.Driver.WatchState(
            new WatchStateRequest(), cancellationToken: TestContext.Current.CancellationToken);
        while (await stream.ResponseStream.MoveNext(TestContext.Current.CancellationToken))
        {
            var message = stream.ResponseStream.Current;
            var change = message.Resource
                ?? message.Snapshot?.Resources.FirstOrDefault(resource => resource.Resource == "images");
            if (change?.Resource == "images" && (reason.Length == 0 ? change.Reason.Length == 0
                : change.Reason.StartsWith(reason, StringComparison.Ordinal)))
            {
                return change;
            }
        }
        throw new InvalidOperationException("the state stream has ended");
    }
}
