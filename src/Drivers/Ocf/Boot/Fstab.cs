using System.Text;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds the file systems that a host mounts by itself (fstab(5)).</summary>
internal static class Fstab
{
    /// <summary>Returns how to keep the host from mounting a disk or a directory; null if it mounts neither.</summary>
    public static string? Remedy(string path, string device, string directory)
    {
        var disk = DiskOf(device);
        foreach (var line in File.Exists(path) ? File.ReadAllLines(path) : [])
        {
            var fields = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (fields is not [[not '#', ..] source, var target, ..])
            {
                continue;
            }

            var isSame = target.Replace(@"\040", " ", StringComparison.Ordinal).TrimEnd('/') == directory.TrimEnd('/')
                || (disk is not null && DiskOf(source) == disk);
            var options = fields.ElementAtOrDefault(3)?.Split(',') ?? [];
            if (isSame && options.Contains("x-systemd.automount"))
            {
                return $"remove {target} from {path}";
            }

            if (isSame && !options.Contains("noauto"))
            {
                return $"give {target} the option noauto in {path}";
            }
        }

        return null;
    }

    /// <summary>Returns the unit that systemd makes of a mount point (systemd.unit(5), "String Escaping").</summary>
    public static string UnitOf(string directory)
    {
        var names = directory.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var path = Encoding.UTF8.GetBytes(string.Join('/', names));
        return string.Concat(path.Select((code, index) => (char)code switch
        {
            '/' => "-",
            var plain when char.IsAsciiLetterOrDigit(plain) || plain is ':' or '_' || (plain == '.' && index > 0) =>
                $"{plain}",
            _ => $@"\x{code:x2}",
        })) + ".mount";
    }

    /// <summary>Returns one path for all names of a disk; null for what is no disk, as tmpfs or an export.</summary>
    private static string? DiskOf(string source)
    {
        var path = source.Split(['=', ' '], 2) switch
        {
            ["UUID" or "LABEL" or "PARTUUID" or "PARTLABEL", var value] tag =>
                $"/dev/disk/by-{tag[0].ToLowerInvariant()}/{value.Trim('"')}",
            _ when source is ['-', 'U', .. var uuid] => $"/dev/disk/by-uuid/{uuid.Trim()}",
            _ when source is ['-', 'L', .. var label] => $"/dev/disk/by-label/{label.Trim()}",
            _ => source,
        };
        if (!path.StartsWith("/dev/", StringComparison.Ordinal))
        {
            return null;
        }

        return File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path;
    }
}
