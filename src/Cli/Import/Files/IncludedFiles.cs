using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Iscsi.Iet;

namespace Microkernel.Import.Files;

/// <summary>
/// Finds the files that a named file includes, as <c>/etc/tgt/targets.conf</c> and <c>/etc/drbd.conf</c> do. Only those
/// beside it and in folders below are read: what a file says must not open any other.
/// </summary>
internal static partial class IncludedFiles
{
    private const int FilesMax = 1000;

    public static IReadOnlyList<string> Of(string path, ReadOnlyMemory<byte> content)
    {
        var here = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var found = new List<string>();
        if (Path.GetFileName(path) == IetImporter.FileName)
        {
            // Without its access lists, a target would admit everybody.
            found.AddRange(IetAccess.FileNames.Select(name => Path.Combine(here, name)).Where(File.Exists));
        }

        foreach (Match include in Include()
            .Matches(Encoding.UTF8.GetString(content.Span[..Math.Min(content.Length, 1 << 20)])))
        {
            var pattern = Path.GetFullPath(include.Groups["path"].Value, here);
            var folder = Path.GetDirectoryName(pattern)!;
            if ((folder + "/").StartsWith(here + "/", StringComparison.Ordinal) && Directory.Exists(folder))
            {
                found.AddRange(
                    Directory.EnumerateFiles(folder, Path.GetFileName(pattern)).Order(StringComparer.Ordinal));
            }
        }

        return [.. found.Distinct().Where(f => f != Path.GetFullPath(path)).Take(FilesMax)];
    }

    [GeneratedRegex("""^[ \t]*include[ \t]+"?(?<path>[\w./*?+-]+)"?[ \t]*;?[ \t]*\r?$""", RegexOptions.Multiline)]
    private static partial Regex Include();
}
