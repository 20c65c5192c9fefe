using Microkernel.Cli.Output;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>
/// What needs a person, why, and what to do about it; objects that have the same trouble share one entry.
/// </summary>
internal static class ProblemSection
{
    private const int OutputLinesMax = 4;

    /// <summary>Writes the section where there is a problem.</summary>
    public static void Write(StatusPage page, GetStatusResponse status)
    {
        if (status.Problems.Count == 0)
        {
            return;
        }

        page.WriteTitle("Problems");
        var faults = Fault.Among(status.Problems);
        foreach (var same in faults.GroupBy(fault => ShapeOf(fault.Cause)))
        {
            Write(page, status, same.First(), [.. same.Skip(1).Select(fault => fault.Cause.About.Name)]);
            WriteConsequences(page, [.. same.SelectMany(fault => fault.Consequences)]);
        }

        page.WriteText($"For a problem's run-book: mkctl explain {faults[0].Cause.Code}", tone: Tone.Faint);
    }

    private static (string, Severity, bool, string) ShapeOf(Problem problem) =>
        (problem.Code, problem.Severity, problem.Silence is null,
            Repetition.Shape(problem.Message, problem.About?.Name ?? string.Empty));

    private static void WriteConsequences(StatusPage page, List<Problem> consequences)
    {
        if (consequences.Count > 0)
        {
            page.WriteText("As a result:", indent: 4);
        }

        foreach (var same in consequences.GroupBy(ShapeOf))
        {
            var others = same.Skip(1).Select(problem => problem.About.Name).ToList();
            var more = others.Count > 0 ? $" The same: {Repetition.Names(others)}" : string.Empty;
            page.WriteText($"{same.First().Code}: {same.First().Message}{more}", indent: 6);
        }
    }

    private static void Write(StatusPage page, GetStatusResponse status, Fault fault, List<string> others)
    {
        var problem = fault.Cause;
        var (word, tone) = fault.Severity switch
        {
            Severity.Critical => ("CRITICAL", Tone.Bad),
            Severity.Info => ("info", Tone.Faint),
            _ => ("warning", Tone.Warning),
        };
        var about = problem.About is { Name.Length: > 0 } a ? $"  {a.Kind}/{a.Name}" : string.Empty;
        var more = others.Count > 0 ? $" and {others.Count} more" : string.Empty;
        var mark = problem.Silence is null ? "" : problem.Silence.Until is null ? " (acknowledged)" : " (silenced)";
        page.WriteText($"{word} {problem.Code}{about}{more}{mark}", tone: tone);
        page.WriteText(problem.Message, indent: 4);
        if (problem.About?.Kind == "Resource")
        {
            WriteFailure(page, status, problem.About.Name);
        }

        if (others.Count > 0)
        {
            page.WriteText($"The same: {Repetition.Names(others)}", indent: 4);
        }

        if (problem.Remedy.Length > 0)
        {
            // Without a name it cleans up all of them.
            var remedy = others.Count == 0 || problem.About is null
                ? problem.Remedy
                : problem.Remedy.Replace(
                    $"mkctl cleanup {problem.About.Name}", "mkctl cleanup", StringComparison.Ordinal);
            page.WriteText($"next: {remedy}", indent: 4, Tone.Strong);
        }
    }

    /// <summary>Writes the last output of the tool that failed.</summary>
    private static void WriteFailure(StatusPage page, GetStatusResponse status, string name)
    {
        var last = status.Resources.FirstOrDefault(resource => resource.Name == name)?.Failures
            .MaxBy(failure => failure.Time?.ToDateTimeOffset());
        var output = last?.Output.Split('\n').Where(line => !string.IsNullOrWhiteSpace(line))
            .TakeLast(OutputLinesMax).ToList();
        if (last is null || output is null or []
            || output.TrueForAll(line => last.Reason.Contains(line.Trim(), StringComparison.Ordinal)))
        {
            return;
        }

        var age = AgeText.Since(last.Time, status.Time);
        var exit = last.ExitCode != 0 ? $", exit code {last.ExitCode}" : string.Empty;
        page.WriteText($"Output on {last.Node}{(age.Length > 0 ? $", {age} ago" : string.Empty)}{exit}:", indent: 4);
        foreach (var line in output)
        {
            page.WriteText($"| {line}", indent: 6);
        }
    }
}
