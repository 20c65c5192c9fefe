namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Lets one process at a time change who may write to a volume. A hook can outlive the driver that ran it, and would
/// otherwise share the volume between the steps of the hook that takes that back.
/// </summary>
internal static class VolumeLock
{
    /// <summary>EWOULDBLOCK, from flock(2).</summary>
    private const int Held = 11;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits for the lock, which ends when it is disposed or its process dies.</summary>
    public static async Task<IDisposable> TakeAsync(string path, CancellationToken deadline)
    {
        while (true)
        {
            try
            {
                return File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException e) when (e.HResult == Held)
            {
                await Task.Delay(Pause, deadline);
            }
        }
    }
}
