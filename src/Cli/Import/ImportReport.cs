using System.Text;

namespace Microkernel.Import;

/// <summary>Writes the report for people: what matters most comes first, and each thing is said once.</summary>
internal static class ImportReport
{
    // More places or pieces than this are counted, not named.
    private const int NamedMax = 8;

    /// <param name="result">What an import gave.</param>
    /// <param name="isVerbose">Whether what means the same as before is listed too.</param>
    public static string Write(ImportResult result, bool isVerbose)
    {
        var text = new StringBuilder();
        foreach (var same in result.Report.Where(e => isVerbose || e.Severity != ImportSeverity.Mapped)
            .GroupBy(e => (e.Severity, e.File, e.Outcome)))
        {
            Append(text, [.. same]);
        }

        foreach (var warning in result.Warnings)
        {
            text.Append("warning: ").Append(warning).Append('\n');
        }

        var counts = result.Report.CountBy(e => e.Severity).ToDictionary();
        int Count(ImportSeverity severity) => counts.GetValueOrDefault(severity);
        text.Append(
            null, $"{result.Manifests.Count} objects; {Count(ImportSeverity.Mapped)} mapped, "
                + $"{Count(ImportSeverity.ChangedMeaning)} changed meaning, {Count(ImportSeverity.NoCounterpart)} without counterpart, "
                + $"{Count(ImportSeverity.LeftOut)} left out, {Count(ImportSeverity.Error)} errors\n");
        return result.LostFencing is { } lost ? $"{text}{lost}\n" : text.ToString();
    }

    private static void Append(StringBuilder text, List<ImportEntry> same)
    {
        var first = same[0];
        if (same.Count == 1)
        {
            text.Append(first).Append('\n');
            return;
        }

        var lines = same.Select(e => $"{e.Line}").Distinct().ToList();
        var sources = same.Select(e => e.Source).Where(s => s.Length > 0).Distinct().ToList();
        text.Append(first.File);
        if (first.Line > 0)
        {
            text.Append(':').Append(Named(lines, ","));
        }

        text.Append(": ").Append(ImportEntry.Words(first.Severity)).Append(": ");
        if (sources.Count > 0)
        {
            text.Append(Named(sources, ", ")).Append(": ");
        }

        text.Append(first.Outcome).Append('\n');
    }

    private static string Named(List<string> all, string between) => string.Join(between, all.Take(NamedMax))
        + (all.Count > NamedMax ? $"{between}and {all.Count - NamedMax} more" : string.Empty);
}
