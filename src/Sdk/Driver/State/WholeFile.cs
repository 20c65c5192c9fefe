namespace Microkernel.Driver;

/// <summary>
/// Writes files that others read meanwhile, and that both instances of a driver may write during a swap.
/// </summary>
public static class WholeFile
{
    /// <summary>
    /// Writes or replaces a file; readers see the old text or the new one. It is not synced to the disk.
    /// </summary>
    public static void Write(string path, string text)
    {
        var draft = $"{path}.{Path.GetRandomFileName()}.new";
        try
        {
            File.WriteAllText(draft, text);
            File.Move(draft, path, overwrite: true);
        }
        catch (IOException) when (File.Exists(draft))
        {
            File.Delete(draft);
            throw;
        }
    }
}
