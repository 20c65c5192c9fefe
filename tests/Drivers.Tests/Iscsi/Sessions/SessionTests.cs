using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Tests.Sessions;

public sealed class SessionTests : KernelTarget
{
    [Fact]
    public async Task Login_AtTwoPortals_GivesTheDiskTwice()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login());

        Assert.Equal(2, Disks().Count);
        await OkAsync(Session, "login", ResourceAction.Monitor, Login());
        // To start what runs is success, and changes nothing.
        await OkAsync(Session, "login", ResourceAction.Start, Login());
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        Assert.Equal(2, Disks().Count);
        await OkAsync(Session, "login", ResourceAction.Stop, Login());
        Assert.Empty(Disks());
        var seen = await Driver.ActAsync(Session, "login", ResourceAction.Monitor, Login());
        Assert.Equal(Outcome.NotRunning, seen.Outcome);
    }

    [Fact]
    public async Task Write_WhileTheTargetIsAway_WaitsAndIsThereAfterwards()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login(("portals", "127.0.0.2")));
        var disk = Assert.Single(Disks());

        await OkAsync(Target, "disk", ResourceAction.Stop, Export());
        using var write = Subprocess.Start(
            "dd",
            ["if=/dev/urandom", $"of={disk}", "bs=64k", "count=4", "oflag=direct", "conv=nocreat", "status=none"]);
        await Eventually.TrueAsync(() => File.ReadAllText($"/proc/{write.Id}/wchan") != "0", "the write waits");
        Assert.False(write.HasExited);
        var seen = await Driver.ActAsync(Session, "login", ResourceAction.Monitor, Login(("portals", "127.0.0.2")));
        Assert.Equal((Outcome.Ok, ResourceState.Started), (seen.Outcome, seen.State));
        Assert.Contains("0 of 1 portals", seen.Reason, StringComparison.Ordinal);
        await OkAsync(Target, "disk", ResourceAction.Start, Export());

        await write.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, write.ExitCode);
        Assert.Equal(0, Run("cmp", "-n", "262144", disk, Disk));
    }

    [Fact]
    public async Task Portal_ThatWasDownAtTheStart_IsLoggedInAtWhenItIsThere()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export(("portals", "127.0.0.2:3260")));
        var started = await Driver.ActAsync(Session, "login", ResourceAction.Start, Login());
        Assert.Equal(Outcome.Ok, started.Outcome);
        Assert.Contains("1 of 2 portals", started.Reason, StringComparison.Ordinal);
        var attributes = started.Attributes.ToDictionary(one => one.Name, one => one.Value);
        Assert.StartsWith("iqn.", attributes["unique:initiator-name"], StringComparison.Ordinal);
        Assert.StartsWith("warning MK-ISCSI-SESSION-LOST", attributes["problem:login"], StringComparison.Ordinal);

        await OkAsync(Target, "disk", ResourceAction.Reload, Export());

        await Eventually.TrueAsync(() => Disks().Count == 2, "a session at each portal", seconds: 120);
    }

    [Fact]
    public async Task Portal_ThatIsNoLongerDeclared_IsLeftWithoutARestart()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login());
        Assert.Equal(2, Disks().Count);

        await OkAsync(Session, "login", ResourceAction.Reload, Login(("portals", "127.0.0.2")));

        Assert.Single(Disks());
        await OkAsync(Session, "login", ResourceAction.Monitor, Login(("portals", "127.0.0.2")));
    }

    [Fact]
    public async Task Disk_ThatIsInUse_IsNotTakenAway()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login(("portals", "127.0.0.2")));
        var disk = Assert.Single(Disks());
        Assert.Equal(0, Run("mke2fs", "-q", disk));
        var folder = Directory.CreateTempSubdirectory("mki").FullName;
        Assert.Equal(0, Run("mount", disk, folder));

        var refused = await Driver.ActAsync(Session, "login", ResourceAction.Stop, Login());
        Assert.Equal(0, Run("umount", folder));

        Assert.Equal((Outcome.Failed, ResourceState.Started), (refused.Outcome, refused.State));
        Assert.Contains("is in use; stop first what uses the disk", refused.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lun_ThatIsAddedLater_AppearsByItself()
    {
        await OkAsync(Target, "disk", ResourceAction.Start, Export());
        await OkAsync(Session, "login", ResourceAction.Start, Login());
        File.Copy(Disk, Disk + "2");

        await OkAsync(Target, "disk", ResourceAction.Reload, Export(("lun.2.device", Disk + "2")));

        // The target says so with the next answer that it gives.
        await Eventually.TrueAsync(
            () => Disks().Take(1).All(disk => Run("dd", $"if={disk}", "of=/dev/null", "iflag=direct", "count=1") == 0)
                && Disks().Count == 4,
            "two disks over two sessions", seconds: 120);
        await OkAsync(Session, "login", ResourceAction.Reload, Login());
    }
}
