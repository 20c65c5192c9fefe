using System.Globalization;
using Microkernel.Import.DrbdConf;
using Microkernel.Import.HeartbeatConf;
using Microkernel.Import.Iscsi.Iet;
using Microkernel.Import.Sources;
using Microkernel.Import.TieBreakers;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Files;

/// <summary>Imports files that together make up one cluster.</summary>
internal static class SourceSet
{
    public static ImportResult Import(
        IReadOnlyList<ImportInput> given, IReadOnlyList<ImportEntry> notes, ImportOptions options)
    {
        var (inputs, unpacked) = Unpacking.Of(given);
        var context = new ImportContext(options);
        var fencing = new FencingLoss();
        var roots = new Dictionary<ImportFormat, List<SourceElement>>();
        var others = new List<ImportInput>();
        foreach (var note in notes.Concat(unpacked))
        {
            context.Say(note);
        }

        foreach (var input in inputs)
        {
            var file = new SourceFile(input.Path, input.ShortName, input.Host);
            context.Enter(file);
            if (Read(input, file, fencing, others, context) is var (format, root))
            {
                root.File = file;
                roots.TryAdd(format, []);
                roots[format].Add(root);
            }
        }

        PrintedCopies.JoinParts(roots.GetValueOrDefault(ImportFormat.PcsConfig) ?? []);
        var isOneOfMany = inputs.Count > 1;
        foreach (var format in SourceFormats.All)
        {
            if (roots.TryGetValue(format.Format, out var all))
            {
                roots[format.Format] = isOneOfMany ? FileCopies.Without(all, format, context) : all;
            }
        }

        PrintedCopies.LeaveOut(roots, context);
        NoteNodes(roots, context);
        foreach (var format in SourceFormats.All)
        {
            if (roots.TryGetValue(format.Format, out var all) && all.Count > 0)
            {
                format.Import(all, context);
                all.ForEach(r => UnreadElements.Report(r, format.ElementLoss, format.AttributeLoss, context));
            }
        }

        IetService.ReportKept(context);
        HeartbeatScripts.Locate(roots.GetValueOrDefault(ImportFormat.Haresources) ?? [], others, context);
        OtherFiles.Report(others, context);
        context.Restrictions.ForEach(only => only.Resource.BanOthers(only.Nodes));
        AutoPromotion.TieUsers(context);
        TargetOrder.Report(context);
        SharedVolumes.ConvertActivators(context);
        SoftwareRaid.PointToDriver(context);
        ArbiterImport.Finish(context);
        Omissions.Report(context);
        var result = context.ToResult(roots.Count switch
        {
            0 => ImportFormat.Unknown,
            1 => roots.Keys.Single(),
            _ => ImportFormat.Several,
        });
        return result with
        {
            IsPartOfACluster = Omissions.LacksCluster(context),
            LostFencing = fencing.Describe(result),
        };
    }

    private static void NoteNodes(Dictionary<ImportFormat, List<SourceElement>> roots, ImportContext context)
    {
        foreach (var (format, all) in roots)
        {
            foreach (var node in all.SelectMany(SourceFormats.Get(format).NamedNodes))
            {
                if (node.Find("uname") is { } name)
                {
                    var isNumbered = uint.TryParse(
                        node.Find("id")?.Value, NumberStyles.None, CultureInfo.InvariantCulture,
                        out var id);
                    context.Nodes.Note(isNumbered ? unchecked((int)id) : null, name.Value);
                }
            }
        }
    }

    private static (ImportFormat Format, SourceElement Root)? Read(
        ImportInput input, SourceFile file, FencingLoss fencing, List<ImportInput> others, ImportContext context)
    {
        if (input.Content.Length > ImportOptions.LengthMax)
        {
            context.Say(
                Error, file, 0, 0, string.Empty, $"The file is longer than {ImportOptions.LengthMax} bytes");
            return null;
        }

        var (content, note, hasBadBytes) = TextEncoding.ToUtf8(input.Content);
        content = Prompts.Remove(content);
        var format = context.Options.Format != ImportFormat.Unknown
            ? context.Options.Format : FormatDetector.Detect(content, file.Name);
        if (!SourceFormats.Has(format))
        {
            others.Add(input with { Content = content });
            return null;
        }

        try
        {
            var root = SourceFormats.Get(format).Read(content, file);
            if (hasBadBytes)
            {
                TextEncoding.RefuseBadBytes(root);
            }

            fencing.Read(file.Path, content);
            if (note is not null)
            {
                context.Say(ChangedMeaning, file, 0, 0, string.Empty, note);
            }

            return (format, root);
        }
        catch (DamagedSourceException e)
        {
            context.Say(Error, file, e.Line, e.Column, string.Empty, e.Message);
            return null;
        }
    }
}
