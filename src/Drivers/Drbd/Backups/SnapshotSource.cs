using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Backups;

/// <summary>
/// Reads a volume from a snapshot of this host's copy. When its room is used up, the kernel gives the snapshot up and
/// lets the volume's writes continue.
/// </summary>
/// <param name="pool">Has the copy.</param>
/// <param name="name">Of the volume.</param>
/// <param name="device">The snapshot, with the volume's size.</param>
/// <param name="findHindrance">Asks DRBD, and returns why a backup of the copy would not count.</param>
internal sealed class SnapshotSource(
    LocalPool pool, string name, RawDevice device, Func<CancellationToken, Task<string?>> findHindrance)
    : IBackupSource
{
    public async Task<Consistency> BeginAsync(CancellationToken ended)
    {
        await RequireSoundAsync(ended);
        await pool.SnapshotAsync(name, ended);
        // A copy that is being brought up to date is a mixture of two moments.
        await RequireSoundAsync(ended);
        return Consistency.Crash;
    }

    public string AddressOf(string volume) => device.Address;

    public long BytesOf(string volume) => device.Bytes;

    public string[] ReaderOf(string volume) => device.Reader;

    /// <summary>A snapshot that is given up fails every read.</summary>
    public Task TendAsync() => Task.CompletedTask;

    public async Task EndAsync()
    {
        if (await pool.DropSnapshotAsync(name))
        {
            throw new ResourceActionException("more was written to it meanwhile than its snapshot had room for");
        }
    }

    private async Task RequireSoundAsync(CancellationToken ended)
    {
        if (await findHindrance(ended) is { } hindrance)
        {
            throw new ResourceActionException(hindrance);
        }
    }
}
