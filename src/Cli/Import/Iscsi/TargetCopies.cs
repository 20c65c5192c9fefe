using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi;

/// <summary>One target, as the files of several hosts have it.</summary>
internal static class TargetCopies
{
    /// <summary>Says where the others differ from the first, which is taken.</summary>
    public static void Report(List<SourceElement> copies, ImportContext context)
    {
        var first = copies[0];
        foreach (var copy in copies.Skip(1))
        {
            copy.TakeWhole();
            var differences = Files.TreeDifference.Find(copy, first).Take(20).ToList();
            context.Say(
                differences.Count == 0 ? Mapped : ChangedMeaning,
                copy,
                differences.Count == 0 ? $"the same as {first.File.ShortName}:{first.Line}"
                    : $"the target is at {first.File.ShortName}:{first.Line} too, which is taken");
            foreach (var (place, source, outcome) in differences)
            {
                context.Say(ChangedMeaning, copy.File, place.Line, place.Column, source, $"{outcome}; not taken");
            }
        }
    }

    /// <summary>Runs the target on the hosts whose files have it.</summary>
    public static void Place(List<SourceElement> copies, NativeResource resource, ImportContext context)
    {
        var hosts = copies.Select(c => c.File.Host).OfType<string>().ToList();
        var nodes = hosts.Select(h => context.Nodes.Mention(h, copies[0]).Object.Name()).Distinct().ToList();
        if (nodes.Count > 1)
        {
            _ = resource.Clone;
            resource.Restrict(nodes);
            context.Say(
                ChangedMeaning, copies[0], copies[0].Title,
                $"{string.Join(", ", nodes)} have it: a clone, exported by each. Where the disk is one that moves, as a"
                    + " replicated one, take the clone away and order it after the disk",
                resource.Draft);
            return;
        }

        if (nodes.Count == 0 && NamedIn(copies[0].Label, context) is { } named)
        {
            nodes.Add(named);
            context.Say(
                ChangedMeaning, copies[0], copies[0].Title,
                $"its name contains {named}, so it is assigned to that node; no directory name says which host the "
                + "file is from",
                resource.Draft);
        }
        else if (nodes.Count == 0)
        {
            context.Say(
                ChangedMeaning, copies[0], copies[0].Title,
                "no directory name says which host the file is from, so it can run on any node; add a Location, or "
                + "the constraints that its disk needs",
                resource.Draft);
        }

        resource.Restrict(nodes);
    }

    private static string? NamedIn(string iqn, ImportContext context)
    {
        var words = iqn.Split(['.', ':', '-', '_'], StringSplitOptions.RemoveEmptyEntries);
        var named = context.Nodes.Names.Where(
            n => words.Contains(n.Split('.')[0], StringComparer.OrdinalIgnoreCase)).ToList();
        return named.Count == 1 ? named[0] : null;
    }

    // iqn.2019-06.org.example:host1.disk: what is behind the colon is the site's own.
    public static string ShortName(string iqn) => iqn.IndexOf(':', StringComparison.Ordinal) is > 0 and var colon
        && colon < iqn.Length - 1 ? iqn[(colon + 1)..] : iqn;
}
