namespace Microkernel.Import.Files;

/// <summary>Puts the files in archives in place of the archives.</summary>
internal static class Unpacking
{
    /// <summary>Returns the files, unpacked, and what is to be told of it.</summary>
    public static (List<ImportInput> Files, List<ImportEntry> Notes) Of(IEnumerable<ImportInput> inputs)
    {
        var (files, notes) = (new List<ImportInput>(), new List<ImportEntry>());
        foreach (var input in inputs)
        {
            try
            {
                var content = Archives.Expand(input.Content);
                if (!Archives.IsArchive(content.Span))
                {
                    files.Add(input with { Content = content });
                    continue;
                }

                var all = Archives.FilesIn(content, input.Path).ToList();
                var known = all.Where(f =>
                    FormatDetector.Detect(TextEncoding.ToUtf8(f.Content).Content, f.ShortName) != ImportFormat.Unknown)
                        .ToList();
                files.AddRange(known);
                notes.Add(new ImportEntry(
                    known.Count > 0 ? ImportSeverity.Mapped : ImportSeverity.Error, input.Path, 0, 0, string.Empty,
                    $"an archive: {known.Count} of its {all.Count} files are configuration"));
            }
            catch (InvalidDataException e)
            {
                notes.Add(new ImportEntry(
                    input.IsNamed ? ImportSeverity.Error : ImportSeverity.LeftOut, input.Path, 0, 0, string.Empty,
                    e.Message));
            }
        }

        return (files, notes);
    }
}
