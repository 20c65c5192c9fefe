using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Cli.StatusView;

namespace Microkernel.Cli.Migration;

/// <summary>Shows a cut-over to people and programs.</summary>
internal static class MigrationView
{
    private const int WidthMax = 120;

    /// <summary>Prints how it stands.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="state">How it stands.</param>
    /// <param name="findings">What a comparison has found; null where there was none.</param>
    /// <param name="steps">What a command would do; null where that was not asked.</param>
    public static void Print(
        CommandSession session, MigrationState state, IReadOnlyList<MigrationFinding>? findings = null,
        IReadOnlyList<string>? steps = null)
    {
        findings = findings?.OrderBy(finding => finding.Weight).ToList();
        var answer = StructuredResult.Of(
            ("step", state.Step.Name()), ("manager", state.Manager),
            ("nodes", state.Nodes.Select(one => StructuredResult.Of(
                ("name", one.Node.Name), ("pacemaker", one.Pacemaker)))),
            ("findings", (findings ?? []).Select(one => StructuredResult.Of(
                ("weight", one.Word), ("message", one.Message), ("remedy", one.Remedy)))),
            ("steps", steps ?? []));
        session.Print(answer, [state.Step.Name()], () => Write(session, state, findings, steps ?? []));
    }

    /// <summary>Returns the exit code of a comparison.</summary>
    public static int ExitCodeOf(IReadOnlyList<MigrationFinding> findings) =>
        findings.Any(finding => finding.Weight == FindingWeight.Obstacle) ? ExitCodes.Refused
        : findings.Any(finding => finding.Weight == FindingWeight.Difference) ? ExitCodes.Different
        : ExitCodes.Ok;

    private static void Write(
        CommandSession session, MigrationState state, IReadOnlyList<MigrationFinding>? findings,
        IReadOnlyList<string> steps)
    {
        var page = new StatusPage(session.Out, session.Style, Math.Min(
            session.Terminal.Width, WidthMax), session.TableWidth, session.Terminal.ToLocal);
        page.WriteFact("Step", state.Step.Name());
        page.WriteFact("Manager", state.Manager, state.Manager is "pacemaker" or "microkernel" ? Tone.Good : Tone.Bad);
        page.WriteFact("Next", findings?.Any(finding => finding.Weight == FindingWeight.Obstacle) == true
            ? "Remove the obstacles below."
            : state.Next);
        page.WriteTitle("Hosts");
        var table = new TextTable("NODE", "MICROKERNEL", "PACEMAKER");
        foreach (var (node, pacemaker) in state.Nodes)
        {
            table.Add(node.Name, node.State.ToString().ToLowerInvariant()
                + (state.Status.Maintenance ? ", in maintenance" : string.Empty), pacemaker);
        }

        page.WriteTable(table);
        if (findings is not null)
        {
            page.WriteTitle(findings.Count == 0 ? "No findings" : "Findings");
        }

        foreach (var finding in findings ?? [])
        {
            page.WriteText($"{finding.Word}: {finding.Message}", tone: finding.Weight == FindingWeight.Obstacle
                ? Tone.Bad
                : Tone.Warning);
            if (finding.Remedy.Length > 0)
            {
                page.WriteText($"next: {finding.Remedy}", indent: 4, Tone.Strong);
            }
        }

        if (steps.Count > 0)
        {
            page.WriteTitle("Steps (dry run)");
        }

        foreach (var (index, step) in steps.Index())
        {
            page.WriteText($"{index + 1}. {step}");
        }
    }
}
