using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// A file that exists from the moment that the peer may write alone until the two disks have met again. DRBD 8.4
/// forgets its own mark when it meets a peer without a disk (ADR 0056).
/// </summary>
internal sealed class OutdatedRecord(string folder, string resource)
{
    public bool Exists => File.Exists(Path);

    private string Path => System.IO.Path.Combine(folder, $"{resource}.outdated");

    /// <summary>The peer's writes wait for this, so it starts no program.</summary>
    public void Write()
    {
        try
        {
            Directory.CreateDirectory(folder);
            using var file = File.Create(Path);
            file.Flush(flushToDisk: true);
        }
        catch (IOException)
        {
            // A full system disk must not get this host fenced, and the peer's attribute holds the copy back too.
        }
    }

    public async Task RemoveAsync(CancellationToken deadline)
    {
        try
        {
            if (Exists)
            {
                File.Delete(Path);
                await DrbdParts.Sync.RunAsync(deadline, folder);
            }
        }
        catch (Exception e) when (e is IOException or ResourceActionException)
        {
            // A failing system disk must not fail a monitor.
        }
    }
}
