namespace Microkernel.Consensus.Storage;

/// <summary>Recognises directories whose content is lost with the power, though each sync succeeds.</summary>
public static class VolatileStorage
{
    private const string MountTable = "/proc/self/mountinfo", Upper = "upperdir=";
    private const int LinksMax = 40;

    /// <summary>Tells whether a directory, which need not exist, is in memory.</summary>
    public static bool Holds(string directory) => File.Exists(MountTable)
        && Holds(WithoutLinks(Path.GetFullPath(directory), LinksMax), File.ReadLines(MountTable), Directory.Exists);

    /// <summary>The same by a table of mounts, proc_pid_mountinfo(5). Pure.</summary>
    /// <param name="directory">An absolute path without links.</param>
    /// <param name="table">Its lines.</param>
    /// <param name="exists">Tells whether a directory exists.</param>
    internal static bool Holds(string directory, IEnumerable<string> table, Func<string, bool> exists)
    {
        var mounts = table.Select(Mount.Parse).ToList();
        var mount = Find(directory);

        // In a container the upper directory is the host's, of which nothing is known.
        if (mount?.Type == "overlay"
            && mount.Options.FirstOrDefault(option => option.StartsWith(Upper, StringComparison.Ordinal)) is { } upper
            && exists(upper[Upper.Length..]))
        {
            mount = Find(upper[Upper.Length..]);
        }

        return mount is not null && (mount.Type is "tmpfs" or "ramfs" or "rootfs" or "devtmpfs"
            || mount.Source.StartsWith("/dev/ram", StringComparison.Ordinal)
            || mount.Source.StartsWith("/dev/zram", StringComparison.Ordinal));

        Mount? Find(string path) => mounts
            .Where(one => (path + '/').StartsWith(one.Point.TrimEnd('/') + '/', StringComparison.Ordinal))
            .OrderBy(one => one.Point.Length).LastOrDefault();
    }

    private static string WithoutLinks(string path, int links)
    {
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        parent = WithoutLinks(parent, links);
        path = Path.Join(parent, Path.GetFileName(path));
        return links > 0 && new FileInfo(path).LinkTarget is { } target
            ? WithoutLinks(Path.GetFullPath(target, parent), links - 1)
            : path;
    }

    private sealed record Mount(string Point, string Type, string Source, string[] Options)
    {
        public static Mount Parse(string line)
        {
            string[] fields =
                [.. line.Split(' ').Select(field => field.Replace(@"\040", " ", StringComparison.Ordinal))];
            return new Mount(fields[4], fields[^3], fields[^2], fields[^1].Split(','));
        }
    }
}
