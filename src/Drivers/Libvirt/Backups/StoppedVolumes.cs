using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Reads a stopped guest's volumes from this host's copies beneath DRBD (ADR 0069). Nothing is promoted, so the guest
/// can start on either host at any time. The copies show one moment only if no sector is written to any of them.
/// </summary>
/// <param name="guest">Whose volumes they are.</param>
/// <param name="volumes">Knows the copies.</param>
/// <param name="require">Throws unless the guest is stopped and this host's copies are current.</param>
internal sealed class StoppedVolumes(GuestSpec guest, VolumeHooks volumes, Func<CancellationToken, Task> require)
    : IBackupSource
{
    private string _writes = "";

    public async Task<Consistency> BeginAsync(CancellationToken ended)
    {
        await require(ended);
        _writes = CountWrites();
        // What was current after the count stays so until the next write.
        await require(ended);
        return Consistency.Stopped;
    }

    public string AddressOf(string volume) => CopyOf(volume).Address;

    public long BytesOf(string volume) => VolumeHooks.BytesOf(volume);

    public string[] ReaderOf(string volume) => CopyOf(volume).Reader;

    public Task TendAsync() => CountWrites() == _writes
        ? Task.CompletedTask
        : throw new ResourceActionException($"a volume of {guest.Name} was written to meanwhile");

    public Task EndAsync() => Task.CompletedTask;

    private RawDevice CopyOf(string volume) => new(volumes.CopyOf(volume), BytesOf(volume));

    private string CountWrites() => string.Join(' ', guest.Volumes.Select(volumes.CopyOf).Select(WritesTo));

    /// <summary>The writes under way, and the sectors written and discarded (Linux, block/stat.rst).</summary>
    private static string WritesTo(string device)
    {
        var folder = $"/sys/block/{Path.GetFileName(device)}";
        var underWay = NumbersIn($"{folder}/inflight")[1];
        var totals = NumbersIn($"{folder}/stat");
        return $"{underWay}/{totals[6]}/{totals.ElementAtOrDefault(13)}";

        static string[] NumbersIn(string file) =>
            File.ReadAllText(file).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
    }
}
