namespace Microkernel.Drivers.Ocf;

/// <summary>
/// What agents get as HA_SBIN_DIR: links to the stand-ins, and to all other programs of /usr/sbin, since agents such as
/// nfsnotify look for those there too.
/// </summary>
/// <param name="folder">Folder of the links.</param>
internal sealed class ToolFolder(string folder)
{
    private const string Programs = "/usr/sbin";

    private readonly Lock _lock = new();
    private DateTime _linked;

    /// <summary>Returns the folder, with links to what has been installed meanwhile.</summary>
    public string Prepare()
    {
        lock (_lock)
        {
            var changed = Directory.GetLastWriteTimeUtc(Programs);
            try
            {
                if (changed != _linked || !Directory.Exists(folder))
                {
                    Link();
                    _linked = changed;
                }

                return folder;
            }
            catch (IOException)
            {
                // A full file system must not fail a stop.
                return ClusterFolder.Tools;
            }
        }
    }

    private void Link()
    {
        Directory.CreateDirectory(folder);
        var programs = Directory.GetFiles(ClusterFolder.Tools).Concat(Directory.GetFiles(Programs));
        foreach (var program in programs.DistinctBy(Path.GetFileName))
        {
            var link = new FileInfo(Path.Combine(folder, Path.GetFileName(program)));
            if (link.LinkTarget != program)
            {
                // An agent of the driver's previous instance may be using it.
                var draft = File.CreateSymbolicLink(Path.Combine(folder, Path.GetRandomFileName()), program);
                File.Move(draft.FullName, link.FullName, overwrite: true);
            }
        }
    }
}
