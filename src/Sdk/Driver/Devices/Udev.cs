namespace Microkernel.Driver;

/// <summary>Gives the disks that come to this host their names.</summary>
public static class Udev
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // It ends by itself, unless the host is too slow even for that.
    private static readonly HostTool Tool = new("udevadm", "udev", Patience * 2);

    /// <summary>
    /// Waits until the disks that are there have their names, for at most 30 s: something else may keep udev busy, and
    /// a caller that misses a name reports that.
    /// </summary>
    /// <exception cref="ResourceActionException">udevadm(8) is not there, or hangs.</exception>
    public static async Task SettleAsync(CancellationToken deadline) =>
        await Tool.TryRunAsync(deadline, "settle", $"--timeout={Patience.TotalSeconds}");
}
