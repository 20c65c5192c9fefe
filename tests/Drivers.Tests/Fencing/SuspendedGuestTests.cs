using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>The real fence_virsh, whose ssh leads to a local shell with a virsh that plays one guest.</summary>
public sealed class SuspendedGuestTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("running", FenceVerdict.VerifiedOff, "shut off")]
    [InlineData("shut off", FenceVerdict.VerifiedOff, "shut off")]
    [InlineData("saved", FenceVerdict.VerifiedOff, "shut off")]
    [InlineData("pmsuspended", FenceVerdict.NotVerified, "pmsuspended")]
    public async Task Guest_IsVerifiedOff_OnlyIfItCannotResume(string before, FenceVerdict verdict, string after)
    {
        _folder.Script("state", $"{before}\n");
        _folder.Script("key", "");
        _folder.Script("ssh", $"#!/bin/sh\nPATH={_folder.Path}:$PATH PS1='[EXPECT]# ' exec sh -i\n");
        _folder.Script("virsh", $"""
            #!/bin/sh
            cd {_folder.Path}
            case $1:$(cat state) in
            domstate:*) sed 's/saved/shut off/' state ;;
            start:saved | start:shut*) echo running >state ;;
            destroy:*) echo 'shut off' >state ;;
            esac
            """);
        await using var driver = await FencingDriver.StartAsync("/usr/sbin");

        var off = await driver.FenceAsync(
            "fence:fence_virsh", FenceAction.Off, ("ip", "127.0.0.1"), ("username", "root"), ("plug", "guest"),
            ("identity_file", _folder.File("key")), ("ssh_path", _folder.File("ssh")), ("power_timeout", "2"));

        Assert.Equal((verdict, after), (off.Verdict, File.ReadAllLines(_folder.File("state"))[0]));
    }
}
