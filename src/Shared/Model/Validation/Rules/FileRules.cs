using System.Text;
using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Files: where they may be, whose they are, and how large.</summary>
internal static partial class FileRules
{
    private const int NameBytesMax = 255;

    /// <summary>The kernel's files, and those that make a node the one that it is.</summary>
    private static readonly string[] Reserved =
    [
        "/proc", "/sys", "/dev", "/run/microkernel", "/var/lib/microkernel", "/var/lib/microkernel-files",
        "/etc/microkernel/pki",
        "/etc/microkernel/microkerneld.yaml",
    ];

    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.File is not { } file)
        {
            return;
        }

        CheckPath(o, file.Path, problems);
        if (file.ContentCase == FileSpec.ContentOneofCase.None)
        {
            problems.Add(
                o, "spec.text", null, "The content is missing",
                "one of text, binary and secret; text: \"\" for an empty file");
        }
        else if (BytesOf(file) is > Limits.FileBytes and var bytes)
        {
            problems.Add(o, ContentPath(file), null, $"The content has {bytes} bytes", $"at most {Limits.FileBytes}");
        }

        if (file.Mode.Length > 0 && !Mode().IsMatch(file.Mode))
        {
            problems.Add(o, "spec.mode", file.Mode, "Not a mode", "0000 to 0777 in octal, such as 0644");
        }

        foreach (var (path, account) in new[] { ("spec.owner", file.Owner), ("spec.group", file.Group) })
        {
            if (account.Length > 0 && !Account().IsMatch(account))
            {
                problems.Add(
                    o, path, account, "Not the name of a user or group", "a name or a number, such as www-data or 33");
            }
        }
    }

    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        var files = set.Of(V1.Object.SpecOneofCase.File).ToList();
        var byPath = files.ToLookup(o => o.File.Path);
        long bytes = 0;
        foreach (var (index, o) in files.Index())
        {
            for (var path = o.File.Path; path.Length > 0; path = path[..Math.Max(0, path.LastIndexOf('/'))])
            {
                if (byPath[path].FirstOrDefault(one => !ReferenceEquals(one, o)) is { } other)
                {
                    problems.Add(o, "spec.path", o.File.Path, $"{other.Title()} is at {path}", "another path");
                }
            }

            if (index == Limits.Files)
            {
                problems.Add(o, "metadata.name", null, $"There are {files.Count} Files", $"at most {Limits.Files}");
            }

            bytes += BytesOf(o.File);
        }

        if (bytes > Limits.FilesBytes && files.MaxBy(o => BytesOf(o.File)) is { } largest)
        {
            problems.Add(
                largest, ContentPath(largest.File), null, $"All Files together have {bytes} bytes, this one the most",
                $"at most {Limits.FilesBytes}");
        }
    }

    private static void CheckPath(V1.Object o, string path, ProblemCollector problems)
    {
        if (path.Length == 0)
        {
            return;
        }

        var names = path.Split('/');
        if (names[0].Length > 0 || names.Skip(1).Any(name => name is "" or "." or "..") || path.Any(char.IsControl))
        {
            problems.Add(
                o, "spec.path", path, "Not the absolute path of a file",
                "as /etc/xen/vm1.cfg, without '.', '..' and '//'");
        }
        else if (Encoding.UTF8.GetByteCount(path) > Limits.PathBytes
            || names.Any(name => Encoding.UTF8.GetByteCount(name) > NameBytesMax))
        {
            problems.Add(
                o, "spec.path", path, "Too long",
                $"at most {Limits.PathBytes} bytes, and {NameBytesMax} between two slashes");
        }
        else if (Array.Find(
            Reserved, reserved => $"{path}/".StartsWith($"{reserved}/", StringComparison.Ordinal)) is { } taken)
        {
            problems.Add(o, "spec.path", path, $"{taken} belongs to each host alone", "another path");
        }
    }

    private static int BytesOf(FileSpec file) => Encoding.UTF8.GetByteCount(file.Text) + file.Binary.Length;

    private static string ContentPath(FileSpec file) => file.HasText ? "spec.text" : "spec.binary";

    [GeneratedRegex(@"^0?[0-7]{3}\z")]
    private static partial Regex Mode();

    // Names of directory services have capitals, blanks, backslashes and at signs.
    [GeneratedRegex(@"^[^\s:/+-][^:/\p{Cc}]{0,255}\z")]
    private static partial Regex Account();
}
