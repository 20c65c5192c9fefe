using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi;

/// <summary>Imports targets.conf(5) of tgt: each target becomes a Resource, on the host that the file is of.</summary>
internal static class TargetsConfImporter
{
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        TagTreeReader.Read(content, file.Name);

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        foreach (var root in roots)
        {
            foreach (var include in root.Attributes.Where(a => a.Name == "include"))
            {
                var others = roots.Where(
                    r => r != root && DrbdConf.GlobPattern.IsMatch(include.Value, r.File.ShortName)).ToList();
                context.Say(
                    others.Count > 0 ? Mapped : NoCounterpart,
                    include,
                    others.Count > 0 ? "its files are imported too"
                        : "no such file is among those that are imported; import the folder that has them all");
            }
        }

        var targets = roots.SelectMany(r => r.TakeChildren("target")).ToList();
        foreach (var group in targets.GroupBy(t => t.Label, StringComparer.Ordinal))
        {
            if (group.Key.Length == 0)
            {
                group.ToList().ForEach(t => t.TakeWhole());
                context.Say(LeftOut, group.First(), "the target has no name");
                continue;
            }

            ImportTarget([.. group], context);
        }
    }

    // The same target of several hosts is one that moves, or one that each has.
    private static void ImportTarget(List<SourceElement> copies, ImportContext context)
    {
        var first = copies[0];
        var resource = NativeResource.Create(
            NativeResource.Target, TargetCopies.ShortName(first.Label), first, context);
        resource.Set("iqn", first.Label);
        resource.Set("implementation", "tgt");
        new TargetSettings(first, resource, context).Import();
        context.Say(Mapped, first, $"{resource.Title}, {NativeResource.Target}");
        TargetCopies.Report(copies, context);
        TargetCopies.Place(copies, resource, context);
    }
}
