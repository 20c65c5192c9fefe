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

    public Task WriteAsync(CancellationToken deadline) => ChangeAsync(
        () =>
        {
            Directory.CreateDirectory(folder);
            File.WriteAllText(Path, "");
        },
        deadline);

    public Task RemoveAsync(CancellationToken deadline) =>
        Exists ? ChangeAsync(() => File.Delete(Path), deadline) : Task.CompletedTask;

    private async Task ChangeAsync(Action change, CancellationToken deadline)
    {
        try
        {
            change();
            await DrbdParts.Sync.RunAsync(deadline, folder);
        }
        catch (Exception e) when (e is IOException or ResourceActionException)
        {
            // A full system disk must not get this host fenced, and the peer's attribute holds the copy back too.
        }
    }
}
