using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Makes volumes writable on this host, through the hooks of the DRBD driver (ADR 0057).</summary>
internal sealed class VolumeHooks(string folder)
{
    /// <summary>The operation's own timeout ends it earlier.</summary>
    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromHours(1));

    private readonly Lock _owners = new();

    public static string DeviceOf(string volume) => $"/dev/microkernel/{volume}";

    public static string SysfsOf(string volume) =>
        $"/sys/block/{Path.GetFileName(new FileInfo(DeviceOf(volume)).LinkTarget)}";

    public static long BytesOf(string volume) =>
        512 * long.Parse(File.ReadAllText($"{SysfsOf(volume)}/size"), CultureInfo.InvariantCulture);

    /// <summary>The fifth number counts the completed writes (Linux, Documentation/block/stat.rst).</summary>
    public static long WritesTo(string volume) => long.Parse(
        File.ReadAllText($"{SysfsOf(volume)}/stat").Split(' ', StringSplitOptions.RemoveEmptyEntries)[4],
        CultureInfo.InvariantCulture);

    /// <summary>Returns what stays the same while nobody reads or writes them; null if they may be busy.</summary>
    public static string? RestOf(IEnumerable<string> volumes)
    {
        try
        {
            var folders = volumes.Select(SysfsOf).ToList();
            var isIdle = folders.TrueForAll(one => !File.ReadAllText($"{one}/inflight").ContainsAnyInRange('1', '9'));
            return isIdle ? string.Concat(folders.Select(one => File.ReadAllText($"{one}/stat"))) : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Makes this host their only writer. It fails while the other host is one.</summary>
    public Task OpenAsync(string guest, IEnumerable<string> volumes, CancellationToken deadline) =>
        RunAsync("open", guest, volumes, deadline);

    /// <summary>Makes this host one of two writers, for a migration.</summary>
    public Task ShareAsync(string guest, IEnumerable<string> volumes, CancellationToken deadline) =>
        RunAsync("share", guest, volumes, deadline);

    /// <summary>Gives them up, except those of another guest. It fails while a process has one open.</summary>
    public async Task CloseAsync(string guest, IEnumerable<string> volumes, CancellationToken deadline)
    {
        foreach (var volume in volumes.Where(volume => Exists(volume) && Take(volume, guest) == guest))
        {
            if (Has(volume, "open") || IsShared(volume))
            {
                await RunAsync("close", guest, [volume], deadline);
            }

            lock (_owners)
            {
                File.Delete(PathOf(volume, "guest"));
            }
        }
    }

    /// <summary>Returns the device beneath DRBD that has this host's copy of a volume. It must only be read.</summary>
    public string CopyOf(string volume) =>
        new FileInfo(PathOf(volume, "copy")).LinkTarget is null
            ? throw new ResourceActionException($"{volume} does not run here")
            : File.ResolveLinkTarget(PathOf(volume, "copy"), returnFinalTarget: true)!.FullName;

    /// <summary>Whether a volume for guests runs on this host.</summary>
    public bool Exists(string volume) => Has(volume, "hook");

    /// <summary>Whether this host has allowed a second writer, and has not yet taken that back.</summary>
    public bool IsShared(string volume) => Has(volume, "shared");

    /// <summary>Returns why this host's copy of a volume cannot take over; null if nothing is known.</summary>
    public ResourceObstacle? ObstacleOf(string volume) => Exists(volume) && Has(volume, "obstacle")
        && File.ReadAllText(PathOf(volume, "obstacle")).Split(' ', 2) is [var code, var reason]
            ? new(code, reason)
            : null;

    private bool Has(string volume, string suffix) => File.Exists(PathOf(volume, suffix));

    private string PathOf(string volume, string suffix) => $"{folder}/{volume}.{suffix}";

    /// <summary>Gives a free volume to a guest, and returns its owner. DRBD keeps only hosts apart.</summary>
    private string Take(string volume, string guest)
    {
        lock (_owners)
        {
            if (!Has(volume, "guest"))
            {
                WholeFile.Write(PathOf(volume, "guest"), guest);
            }

            return File.ReadAllText(PathOf(volume, "guest"));
        }
    }

    private async Task RunAsync(string verb, string guest, IEnumerable<string> volumes, CancellationToken deadline)
    {
        foreach (var volume in volumes)
        {
            if (!Exists(volume))
            {
                throw new ResourceActionException(
                    Outcome.FailedHere, $"no drbd:volume named {volume} runs on this node with promoted-by=guest");
            }

            if (Take(volume, guest) is var owner && owner != guest)
            {
                throw new ResourceActionException(Outcome.FailedHere, $"the guest {owner} is using {volume}");
            }

            await Shell.RunAsync(deadline, PathOf(volume, "hook"), verb);
        }
    }
}
