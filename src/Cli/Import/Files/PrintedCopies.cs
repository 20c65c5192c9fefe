using System.Text;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Files;

/// <summary>
/// Leaves out what <c>crm configure show</c> and <c>pcs config</c> printed of a CIB that is there itself, as in
/// archives of crm_report, and the scripts that set such a cluster up: else each resource would be imported twice.
/// </summary>
internal static class PrintedCopies
{
    private static readonly ImportFormat[] Printed = [ImportFormat.CrmShell, ImportFormat.PcsConfig];

    public static void LeaveOut(Dictionary<ImportFormat, List<SourceElement>> roots, ImportContext context)
    {
        LeaveOutScripts(ImportFormat.PcsScript, roots, context);
        LeaveOutScripts(ImportFormat.AnsibleRole, roots, context);
        if (roots.GetValueOrDefault(ImportFormat.Cib)?.FirstOrDefault() is not { } cib)
        {
            return;
        }

        var known = PrimitivesIn(cib).ToHashSet(StringComparer.Ordinal);
        foreach (var all in Printed.Select(f => roots.GetValueOrDefault(f)).OfType<List<SourceElement>>())
        {
            foreach (var root in all.Where(r => PrimitivesIn(r).Any(known.Contains)).ToList())
            {
                var others = PrimitivesIn(root).Where(p => !known.Contains(p)).ToList();
                root.TakeWhole();
                all.Remove(root);
                context.Say(
                    others.Count == 0 ? Mapped : ChangedMeaning, root.File, 1, 1, string.Empty,
                    $"it prints the configuration of {cib.File.ShortName}, which is taken"
                        + (others.Count == 0 ? string.Empty
                            : $"; {string.Join(", ", others)} of it is not there: where it is the newer one, import it alone"));
            }
        }
    }

    /// <summary>Makes one configuration of what pcs printed of resources, fence devices and constraints.</summary>
    public static void JoinParts(List<SourceElement> roots)
    {
        if (!roots.TrueForAll(PcsConfig.PcsConfigReader.IsPart))
        {
            return;
        }

        foreach (var part in roots.Skip(1).ToList())
        {
            // Otherwise it is a copy or another version.
            if (part.File.Host == roots[0].File.Host && !PrimitivesIn(part).Intersect(PrimitivesIn(roots[0])).Any())
            {
                roots.Remove(part);
                roots[0].Oddity ??= part.Oddity;
                foreach (var section in part.Children)
                {
                    section.File = part.File;
                    roots[0].Add(section);
                }
            }
        }
    }

    private static void LeaveOutScripts(
        ImportFormat format, Dictionary<ImportFormat, List<SourceElement>> roots, ImportContext context)
    {
        var outcome = Printed.Prepend(ImportFormat.Cib).SelectMany(f => roots.GetValueOrDefault(f) ?? [])
            .FirstOrDefault(r => PrimitivesIn(r).Any());
        if (outcome is null || !roots.Remove(format, out var scripts))
        {
            return;
        }

        foreach (var script in scripts)
        {
            context.Say(
                NoCounterpart, script.File, 1, 1, string.Empty,
                $"a script of pcs commands; {outcome.File.ShortName} has the configuration, and is taken: where the script is newer, import it alone");
            OldCommands.Report(Encoding.UTF8.GetBytes(script.Text), script.File, context);
        }
    }

    private static IEnumerable<string> PrimitivesIn(SourceElement element)
    {
        var open = new Stack<SourceElement>([element]);
        while (open.TryPop(out var next))
        {
            if (next.Name == "primitive" && next.Find("id") is { } id)
            {
                yield return id.Value;
            }

            foreach (var child in next.Children)
            {
                open.Push(child);
            }
        }
    }
}
