namespace Microkernel.Linux;

/// <summary>Finds the path by which this process can run its own program again.</summary>
internal static class OwnProgram
{
    /// <summary>The file that has all packaged drivers and sidecars. Beside it is a link for each of them.</summary>
    private const string SharedFile = "microkernel-sidecars";

    /// <summary>What the kernel appends to the path of a file that was replaced while it runs.</summary>
    private const string Deleted = " (deleted)";

    /// <summary>The kernel follows no more either (path_resolution(7)).</summary>
    private const int LinksMax = 40;

    public static string Find()
    {
        var running = Environment.ProcessPath ?? "";
        var file = running.EndsWith(Deleted, StringComparison.Ordinal) ? running[..^Deleted.Length] : running;
        if (Path.GetFileName(file) != SharedFile)
        {
            return file;
        }

        var command = File.ReadAllText("/proc/self/cmdline").Split('\0')[0];
        // A command without a folder was found in PATH, not in the working directory.
        var name = command.Contains('/', StringComparison.Ordinal) ? NameOfLastLink(command) : command;
        return Path.Join(Path.GetDirectoryName(file), name);
    }

    /// <summary>Other links may lead to the one beside the file, as /entrypoint does in a container.</summary>
    private static string NameOfLastLink(string command)
    {
        var link = new FileInfo(command);
        for (var i = 0; i < LinksMax && link.LinkTarget is { } target && Path.GetFileName(target) != SharedFile; i++)
        {
            link = new FileInfo(Path.Combine(link.DirectoryName!, target));
        }

        return link.Name;
    }
}
