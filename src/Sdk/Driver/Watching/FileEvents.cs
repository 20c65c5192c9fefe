namespace Microkernel.Driver;

/// <summary>Changes of a file in /sys or /proc that the kernel announces to poll(2), as /proc/mdstat.</summary>
public static class FileEvents
{
    /// <summary>Reports once at first, and then after each change, until the token fires or the file goes.</summary>
    /// <param name="path">The file.</param>
    /// <param name="changed">Called for one change or several.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public static void Follow(string path, Action changed, CancellationToken cancellationToken) =>
        _ = FollowAsync(path, changed, cancellationToken);

    private static async Task FollowAsync(string path, Action changed, CancellationToken cancellationToken)
    {
        var text = new byte[1];
        while (!cancellationToken.IsCancellationRequested)
        {
            // The kernel announces what happens after the file was opened and read.
            using var file = File.OpenHandle(path);
            RandomAccess.Read(file, text, fileOffset: 0);
            changed();
            await DescriptorPoll.Shared.WaitAsync(file, DescriptorPoll.Priority, cancellationToken);
        }
    }
}
