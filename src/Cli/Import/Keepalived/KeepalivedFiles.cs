using System.IO.Enumeration;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Keepalived;

/// <summary>Tells the files that keepalived reads from the retired ones beside them.</summary>
internal static class KeepalivedFiles
{
    public static bool IsInclude(string keyword) =>
        keyword is "include" or "includer" or "includem" or "includew" or "includeb" or "includea";

    /// <summary>Returns keepalived.conf of a host and what it includes; all files where none has that name.</summary>
    public static List<SourceElement> InUse(List<SourceElement> files, ImportContext context)
    {
        var main = files.FindAll(file => file.File.Name == "keepalived.conf");
        List<SourceElement> used = [.. main.Count > 0 ? main : files];
        for (var at = 0; at < used.Count; at++)
        {
            foreach (var include in used[at].Children.Where(one => IsInclude(one.Name) && one.Damage is null))
            {
                include.IsHandled = true;
                var found = Find(include.Label, used[at], files);
                if (found.Count == 0)
                {
                    context.Say(LeftOut, include, "no such file was read; put it into the folder of their host");
                }

                used.AddRange([.. found.Except(used)]);
            }
        }

        foreach (var unused in files.Except(used))
        {
            unused.TakeWhole();
            context.Say(LeftOut, unused, "keepalived.conf does not include this file");
        }

        return used;
    }

    // The files are copies, so only the last folder of a pattern counts. They may also lie beside the including one.
    private static List<SourceElement> Find(string pattern, SourceElement from, List<SourceElement> files)
    {
        var named = files.FindAll(file => file != from && Matches(Path.GetFileName(pattern), file.File.Name));
        var placed = named.FindAll(file => Matches(FolderOf(pattern), FolderOf(file.File.Path)));
        return placed.Count > 0 ? placed : named.FindAll(file => FolderOf(file.File.Path) == FolderOf(from.File.Path));
    }

    private static string FolderOf(string path) => Path.GetFileName(Path.GetDirectoryName(path)) ?? string.Empty;

    private static bool Matches(string pattern, string name) =>
        FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
}
