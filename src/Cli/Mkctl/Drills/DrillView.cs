using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Cli.StatusView;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Drills;

/// <summary>Shows drills to people.</summary>
internal static class DrillView
{
    private const int WidthMax = 120, MovesMax = 4;

    /// <summary>Writes the one line of the status.</summary>
    public static void WriteLine(StatusPage page, GetStatusResponse status)
    {
        if (status.Drill is not { } drill)
        {
            return;
        }

        var age = drill.Time is null || status.Time is null
            ? string.Empty
            : $", checked {Age((status.Time - drill.Time).ToTimeSpan())} ago";
        page.WriteFact("Drill", drill.Summary + age, ToneOf(drill.Verdict));
    }

    /// <summary>Writes a whole report.</summary>
    public static void Write(CommandSession session, DrillReport report)
    {
        var page = PageOf(session);
        page.WriteFact("Drill", report.Summary(), ToneOf(report.Verdict()));
        page.WriteFact(
            "Checked",
            $"at {page.Clock(report.Time)} by {report.Node}, in {Seconds(report.Took)}; no service was touched");
        page.WriteTitle("Hosts");
        var table = new TextTable("LOSS OF", "VERDICT", "WHAT MOVES");
        foreach (var loss in report.Losses)
        {
            var moves = loss.Moves.GroupBy(move => move.Node).Select(same =>
                $"{Few([.. same.Select(move => move.Resource)])} {(same.Key.Length > 0 ? $"to {same.Key}" : "nowhere")}");
            table.Add(loss.Node, CellOf(loss.Assurance), string.Join("; ", moves));
        }

        page.WriteTable(table);
        WriteWaits(page, report);
        WriteTakeovers(page, report);
        if (report.Findings.Count > 0)
        {
            page.WriteTitle("Findings");
        }

        foreach (var finding in report.Findings)
        {
            var (word, tone) = finding.Weight == DrillWeight.Obstacle
                ? ("OBSTACLE", Tone.Bad)
                : (finding.Weight.ToString().ToLowerInvariant(), Tone.Warning);
            page.WriteText(
                $"{word}  {finding.About.Kind}/{finding.About.Name}, on the loss of {DrillReports.Hosts(finding.Losses)}",
                tone: tone);
            page.WriteText(finding.Message, indent: 4);
            page.WriteText($"next: {finding.Remedy}", indent: 4, Tone.Strong);
        }
    }

    /// <summary>Writes what a real drill measured.</summary>
    public static void Write(CommandSession session, RealDrillReport report, bool hadProbe)
    {
        var page = PageOf(session);
        page.WriteFact(
            "Drill", $"{(report.Survived ? "survived" : "did NOT survive")} the loss of {report.Node}",
            report.Survived ? Tone.Good : Tone.Bad);
        page.WriteFact("Fenced", $"verified off {Seconds(report.FencedAfter)} after the request");
        if (hadProbe)
        {
            page.WriteFact("Client", report.ClientOutage is { } gap
                ? $"{Seconds(gap)} without a good answer"
                : "no good answer again");
        }

        if (report.Outages.Count == 0)
        {
            page.WriteFact("Outage", "none: no resource had to move");
            return;
        }

        page.WriteTitle("Outage, from the request until the cluster ran it again");
        var table = new TextTable("RESOURCE", "NOW ON", "OUTAGE");
        foreach (var outage in report.Outages)
        {
            table.Add(outage.Resource, outage.Node, outage.Outage is { } took
                ? Seconds(took)
                : new Cell("still down", Tone.Bad));
        }

        page.WriteTable(table);
    }

    private static void WriteWaits(StatusPage page, DrillReport report)
    {
        var losses = report.Losses.Where(loss => loss.Waits.Count > 0).ToList();
        if (losses.Count == 0)
        {
            return;
        }

        page.WriteTitle("Wait before a recovery, without the fence device's own time");
        var table = new TextTable("HOST", "POWER CUT", "OF ITS BMC TOO", "FREEZE", "PANIC", "SERVICE CABLE");
        foreach (var loss in losses)
        {
            table.Add(
                loss.Node, WaitOf(loss, DrillFault.PowerCut), WaitOf(loss, DrillFault.PowerCutWithBmc),
                WaitOf(loss, DrillFault.Freeze), WaitOf(loss, DrillFault.Panic), WaitOf(loss, DrillFault.ServiceCable));
        }

        page.WriteTable(table);
        foreach (var loss in losses.Where(loss => loss.SlowestFencing is not null))
        {
            page.WriteText(
                $"The slowest fencing of {loss.Node} took {loss.SlowestFencing.Seconds} s, and the wait after a panic "
                + $"allows for that. While all is well, a test measures it again: mkctl fence {loss.Node}");
        }
    }

    private static Cell WaitOf(DrillLoss loss, DrillFault fault) =>
        loss.Waits.FirstOrDefault(one => one.Fault == fault) switch
        {
            null => string.Empty,
            { Wait: { } wait } => $"{Math.Ceiling(wait.ToTimeSpan().TotalSeconds)} s",
            _ => new Cell("needs a person", Tone.Warning),
        };

    private static void WriteTakeovers(StatusPage page, DrillReport report)
    {
        if (report.Takeovers.Count == 0)
        {
            return;
        }

        page.WriteTitle("Standbys");
        var table = new TextTable("RESOURCE", "STANDBY", "VERDICT", "LAST RAN THERE", "SWITCHOVER");
        var doubted = report.Findings.Select(finding => finding.About.Name).ToHashSet();
        var rows = report.Takeovers.GroupBy(
            one => (one.Node, one.Assurance, one.LastRan, one.SwitchoverWindow, doubted.Contains(one.Resource)),
            one => one.Resource);
        foreach (var same in rows)
        {
            var (node, assurance, ran, window, hasFindings) = same.Key;
            var when = ran is null ? string.Empty : $"{Age((report.Time - ran).ToTimeSpan())} ago";
            var verdict = hasFindings && assurance == DrillAssurance.NoObstacleFound
                ? new Cell($"{assurance.Words()}, but see below", Tone.Warning)
                : CellOf(assurance);
            table.Add(Few([.. same.Distinct()]), node, verdict, when, window);
        }

        page.WriteTable(table);
        var open = report.Takeovers.SelectMany(one => one.NotChecked, (one, what) => (one.Resource, what))
            .ToLookup(one => one.what, one => one.Resource);
        if (open.Count > 0)
        {
            page.WriteTitle("Not checked");
        }

        foreach (var same in open)
        {
            page.WriteText($"{Few([.. same.Distinct()])}: {same.Key}");
        }
    }

    private static Cell CellOf(DrillAssurance assurance) => assurance switch
    {
        DrillAssurance.Proven => new Cell(assurance.Words(), Tone.Good),
        DrillAssurance.WouldFail => new Cell(assurance.Words(), Tone.Bad),
        DrillAssurance.Unspecified => new Cell(assurance.Words(), Tone.Warning),
        _ => assurance.Words(),
    };

    private static StatusPage PageOf(CommandSession session) =>
        new(session.Out, session.Style, Math.Min(
            session.Terminal.Width, WidthMax), session.TableWidth, session.Terminal.ToLocal);

    private static Tone ToneOf(DrillVerdict verdict) => verdict switch
    {
        DrillVerdict.Survives => Tone.Good,
        DrillVerdict.Fails => Tone.Bad,
        _ => Tone.Warning,
    };

    private static string Few(List<string> names) =>
        string.Join(", ", names.Take(MovesMax))
        + (names.Count > MovesMax ? $" and {names.Count - MovesMax} more" : string.Empty);

    private static string Seconds(Duration duration) =>
        string.Create(CultureInfo.InvariantCulture, $"{duration.ToTimeSpan().TotalSeconds:0.00} s");

    private static string Age(TimeSpan age) => age switch
    {
        { TotalMinutes: < 1 } => $"{Math.Max(0, age.Seconds)} s",
        { TotalHours: < 1 } => $"{age.Minutes} min",
        { TotalDays: < 1 } => $"{age.Hours} h",
        _ => $"{age.Days} d",
    };
}
