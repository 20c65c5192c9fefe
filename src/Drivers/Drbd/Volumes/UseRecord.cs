namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Records on this host that a guest has run on a volume. A standby copy's volume is destroyed unasked only if neither
/// host has that record, whatever an old manifest or a restored store says of it.
/// </summary>
internal sealed class UseRecord(string dataFolder, string volume)
{
    public bool Exists => File.Exists(Path);

    private string Path => $"{dataFolder}/{volume}.used";

    /// <summary>The file is empty, so even a full file system takes it.</summary>
    public void Write()
    {
        try
        {
            if (!Exists)
            {
                Directory.CreateDirectory(dataFolder);
                using var file = File.Create(Path);
                file.Flush(flushToDisk: true);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A host whose own disk fails must still be able to take a guest over.
        }
    }

    public void Remove()
    {
        if (Exists)
        {
            File.Delete(Path);
        }
    }
}
