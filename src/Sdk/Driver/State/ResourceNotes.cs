namespace Microkernel.Driver;

/// <summary>
/// What an agent must remember of a resource beyond the life of the driver's process and until the next boot: one short
/// text each, as a file.
/// </summary>
/// <param name="folder">Folder of the files, below /run; made when the first is written.</param>
public sealed class ResourceNotes(string folder)
{
    /// <summary>The resources that have a note.</summary>
    public IReadOnlyList<string> Resources =>
    [
        .. (Directory.Exists(folder) ? Directory.GetFiles(folder, "*.note") : [])
            .Select(path => Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(path))),
    ];

    /// <summary>Gets the note of a resource; null when it has none.</summary>
    public string? Find(string resource) => File.Exists(PathOf(resource)) ? File.ReadAllText(PathOf(resource)) : null;

    /// <summary>Writes or replaces the note of a resource; readers see the old one or the new one.</summary>
    public void Write(string resource, string text)
    {
        Directory.CreateDirectory(folder);
        WholeFile.Write(PathOf(resource), text);
    }

    /// <summary>Removes the note of a resource, if it has one.</summary>
    public void Remove(string resource)
    {
        if (Directory.Exists(folder))
        {
            File.Delete(PathOf(resource));
        }
    }

    // A name may have anything in it.
    private string PathOf(string resource) => Path.Combine(folder, Uri.EscapeDataString(resource) + ".note");
}
