using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Files;

/// <summary>Reports the files of no known format, once the import knows which scripts stay in use.</summary>
internal static class OtherFiles
{
    public static void Report(IReadOnlyList<ImportInput> inputs, ImportContext context)
    {
        var objects = new Lazy<string>(() => string.Join(
            '\n', context.Drafts.Select(draft => draft.Object).Where(one => one.Secret is null).Select(TextOf)));
        foreach (var input in inputs)
        {
            var file = new SourceFile(input.Path, input.ShortName, input.Host);
            var isScript = input.Content.Span.StartsWith("#!"u8)
                || Path.GetExtension(file.Name) is ".sh" or ".py" or ".pl";
            var isUsed = isScript && Regex.IsMatch(objects.Value, $@"(?<![\w.-]){Regex.Escape(file.Name)}(?![\w.-])");
            var (severity, outcome) =
                isUsed ? (Mapped, "the configuration names this script: keep it on each node")
                : input.IsNamed
                    ? (Error, NeighbourFiles.AdviceOn(input.Content)
                        ?? $"The format is not known; known are: {SourceFormats.Titles}")
                : isScript ? (NoCounterpart, "no imported object runs this script")
                : FormatDetector.SaysNothing(input.Content) ? (NoCounterpart, "there is nothing in it")
                : (NoCounterpart, NeighbourFiles.AdviceOn(input.Content)
                    ?? "The format is not known, nothing of it is imported; `mkctl import --help` lists the formats");
            context.Say(severity, file, 1, 1, string.Empty, outcome);
            if (severity != Error)
            {
                OldCommands.Report(input.Content, file, context);
            }
        }
    }

    // Without the metadata, which names the file that an object comes from.
    private static string TextOf(V1.Object one) => $"{new V1.Object(one) { Metadata = null }}";
}
