using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Hosts;

/// <summary>The disk of a node's core: a file system of its own, which can fill up, fail and turn read-only.</summary>
/// <remarks>
/// What goes wrong is ext4's own doing: a file system that finds an error turns read-only under its writers,
/// and one that is shut down answers everything with an I/O error. The host must boot to have it back, as with a real
/// one.
/// </remarks>
/// <param name="host">The host.</param>
public sealed class NodeDisk(Host host)
{
    private const string MountPoint = "/var/lib/microkernel", Ballast = $"{MountPoint}/ballast";

    // EXT4_IOC_SHUTDOWN of linux/ext4.h, with the flag that writes nothing more.
    private const string ShutDown =
        "import fcntl, os, struct; "
        + $"fcntl.ioctl(os.open('{MountPoint}', os.O_RDONLY), 0x8004587d, struct.pack('I', 2))";

    /// <summary>Makes the file system, for the next boot.</summary>
    public async Task CreateAsync(long bytes, CancellationToken cancellationToken)
    {
        var image = Path.Combine(host.Home, "disk.img");
        await using (var file = File.Create(image))
        {
            file.SetLength(bytes);
        }

        (await Command.RunAsync(["mkfs.ext4", "-q", "-m", "0", image], null, null, cancellationToken)).EnsureSuccess();
    }

    /// <summary>Leaves no byte free.</summary>
    public Task FillAsync() => ShellAsync($"head -c 1G /dev/zero >{Ballast} 2>/dev/null; [ -s {Ballast} ]");

    /// <summary>Gives the space back.</summary>
    public Task EmptyAsync() => ShellAsync($"rm -f {Ballast}");

    /// <summary>Has the file system find an error: it is read-only until the next boot.</summary>
    public Task TurnReadOnlyAsync() => ShellAsync(
        $"device=$(findmnt -no SOURCE {MountPoint}); echo chaos >/sys/fs/ext4/${{device##*/}}/trigger_fs_error");

    /// <summary>Answers every access with an I/O error until the next boot.</summary>
    public async Task FailAsync() => (await host.ExecuteAsync(["/usr/bin/python3", "-c", ShutDown])).EnsureSuccess();

    /// <summary>Lets nothing be written: writers wait.</summary>
    public Task FreezeAsync() => ShellAsync($"fsfreeze --freeze {MountPoint}");

    /// <summary>Lets those who wait write.</summary>
    public Task ThawAsync() => ShellAsync($"fsfreeze --unfreeze {MountPoint}");

    /// <summary>Lets nothing be written for a while, and then all: each sync takes that much longer.</summary>
    public Task StallAsync(TimeSpan time) => ShellAsync(FormattableString.Invariant(
        $"fsfreeze --freeze {MountPoint}; sleep {time.TotalSeconds}; fsfreeze --unfreeze {MountPoint}"));

    private async Task ShellAsync(string script) => (await host.ExecuteAsync(["sh", "-c", script])).EnsureSuccess();
}
