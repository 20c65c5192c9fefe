using System.Globalization;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Content = Microkernel.V1.HistoryRecord.ContentOneofCase;

namespace Microkernel.Cli.History;

/// <summary>Says what a record tells, in a line.</summary>
internal static class HistoryText
{
    /// <summary>Returns the word before the line, and how it looks.</summary>
    public static (string Word, Tone Tone) WordOf(HistoryRecord record) => record.ContentCase switch
    {
        Content.Event => record.Event.Severity switch
        {
            Severity.Critical => ("CRITICAL", Tone.Bad),
            Severity.Warning => ("warning", Tone.Warning),
            _ => ("info", Tone.Faint),
        },
        Content.Operation => ("agent", IsGood(record.Operation) ? Tone.Faint : Tone.Warning),
        Content.Change => ("change", Tone.Strong),
        Content.Plan => ("plan", Tone.Strong),
        _ => ("unknown", Tone.Faint),
    };

    /// <summary>Returns what happened.</summary>
    public static string Of(HistoryRecord record) => record.ContentCase switch
    {
        Content.Event => record.Event.Message,
        Content.Operation => $"{record.Operation.Operation} of {record.Operation.Resource}: {EndOf(record.Operation)}",
        Content.Change => Of(record.Change),
        Content.Plan => Of(record.Plan.Plan),
        _ => "a newer version recorded this",
    };

    /// <summary>Tells whether an agent found or did what is as it should be.</summary>
    public static bool IsGood(AgentRun run) =>
        run.Outcome == "ok" || (run.Outcome == "not running" && run.Interval is null);

    /// <summary>
    /// Returns how an operation ended: "failed after 30.0 s of at most 40s, exit code 1: no route to host".
    /// </summary>
    public static string EndOf(AgentRun run)
    {
        var took = (run.Took?.ToTimeSpan() ?? default).TotalSeconds;
        var bound = IsGood(run) || run.Timeout is null
            ? ""
            : $" of at most {DurationText.Format(run.Timeout.ToTimeSpan())}";
        var code = run.ExitCode == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $", exit code {run.ExitCode}");
        var reason = run.Reason.Length == 0 ? "" : $": {run.Reason}";
        return string.Create(CultureInfo.InvariantCulture, $"{run.Outcome} after {took:0.0##} s{bound}{code}{reason}");
    }

    /// <summary>Returns who did something, from where.</summary>
    public static string WhoOf(AuditRecord change) => change.Who.Length == 0 ? "somebody"
        : change.Origin is "" or "local" ? change.Who : $"{change.Who} from {change.Origin}";

    /// <summary>Returns how one object differs: "Resource/web spec.stickiness: 100 -> 200".</summary>
    public static string Of(V1.Object? old, V1.Object? now)
    {
        var title = (now ?? old)!.Title();
        if (old is null || now is null)
        {
            return $"{title} {(old is null ? "created" : "deleted")}";
        }

        var fields = FieldDifference.Find(old, now)
            .Select(field => $"{field.Path}: {field.Old ?? "-"} -> {field.New ?? "-"}");
        return $"{title} {string.Join(", ", fields)}";
    }

    private static string Of(AuditRecord change)
    {
        var refused = change.Outcome is "OK" or "" ? "" : $" ({change.Outcome})";
        var what = change.Changes.Count > 0
            ? string.Join("; ", change.Changes.Select(one => Of(one.Old, one.New)))
            : $"{change.Action[(change.Action.LastIndexOf('/') + 1)..]} {change.Target} {change.Detail}".TrimEnd();
        return $"{WhoOf(change)}{refused}: {what}";
    }

    private static string Of(GetPlanResponse plan)
    {
        var steps = plan.Actions.Where(action => !action.UnderWay).Select(action =>
            $"{action.Operation} {action.Resource}{(action.Resource.Length > 0 ? " on " : "")}{action.Node} ({action.Reason})");
        var held = plan.Notices.Where(notice => notice.Blocked).Select(notice => $"held up: {notice.Message}");
        return string.Join("; ", steps.Concat(held)) is { Length: > 0 } text ? text : "nothing to do";
    }
}
