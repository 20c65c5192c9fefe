using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Notify.Scripts;

/// <summary>An event as Pacemaker's alert agents get it (Pacemaker Explained 2.1, "Alerts").</summary>
/// <param name="Kind">What it is selected by.</param>
/// <param name="Time">When it happened.</param>
/// <param name="Values">Variables by their names after <c>CRM_alert_</c>.</param>
internal sealed record AlertVariables(AlertKind Kind, Timestamp Time, Dictionary<string, string> Values)
{
    /// <summary>What Pacemaker calls the exit codes of OCF, from 0 on.</summary>
    private static readonly string[] ExitCodes =
    [
        "ok", "error", "invalid parameter", "unimplemented feature", "insufficient privileges", "not installed",
        "not configured",
        "not running", "promoted", "promoted (failed)",
    ];

    /// <summary>Translates an event; null for one that Pacemaker has no alert for.</summary>
    public static AlertVariables? Of(Event happened, IDictionary<string, uint> nodeIds) => happened.Code switch
    {
        "NodeJoined" => OfNode(happened, happened.About.Name, "member", nodeIds),
        "NodeLost" or "NodeLeft" => OfNode(happened, happened.About.Name, "lost", nodeIds),
        // One of two records no loss, only that it continues alone.
        "TookOver" when happened.Facts.TryGetValue("node", out var other) => OfNode(happened, other, "lost", nodeIds),
        "FencingSucceeded" or "FencingConfirmed" => OfFencing(happened, "0"),
        "FencingFailed" => OfFencing(happened, "1"),
        "OperationSucceeded" or "OperationFailed" or "MonitorFailed" => OfOperation(happened),
        _ => null,
    };

    /// <summary>Agents know no test: they are told that this node is a member, which is so.</summary>
    public static AlertVariables Test(string node, DateTimeOffset now) =>
        new(AlertKind.Node, now.ToTimestamp(), new() { ["kind"] = "node", ["node"] = node, ["desc"] = "member" });

    private static AlertVariables OfNode(
        Event happened, string node, string state, IDictionary<string, uint> nodeIds) =>
        new(AlertKind.Node, happened.Time, new()
        {
            ["kind"] = "node",
            ["node"] = node,
            ["nodeid"] = $"{(nodeIds.TryGetValue(node, out var id) ? id : 0)}",
            ["desc"] = state,
        });

    private static AlertVariables OfFencing(Event happened, string result) =>
        new(AlertKind.Fencing, happened.Time, new()
        {
            ["kind"] = "fencing",
            ["node"] = happened.About.Name,
            ["task"] = "st_notify_fence",
            ["rc"] = result,
            ["desc"] = happened.Message,
        });

    private static AlertVariables OfOperation(Event happened)
    {
        var succeeded = happened.Code == "OperationSucceeded";
        var hasTimedOut = happened.Facts.GetValueOrDefault("outcome") == nameof(Driver.V1.Outcome.TimedOut);
        // One that was out of time has no exit code, and must not look like a success.
        var code = succeeded ? 0
            : int.TryParse(happened.Facts.GetValueOrDefault("exit_code"), out var exit) && exit > 0 ? exit : 1;
        return new(AlertKind.Resource, happened.Time, new()
        {
            ["kind"] = "resource",
            ["node"] = happened.Node,
            ["rsc"] = happened.About.Name,
            ["task"] = happened.Facts.GetValueOrDefault("operation", "")
                .Replace("probe", "monitor", StringComparison.Ordinal),
            ["interval"] = happened.Facts.GetValueOrDefault("interval_ms", "0"),
            ["exec_time"] = happened.Facts.GetValueOrDefault("duration_ms", "0"),
            ["status"] = hasTimedOut ? "2" : "0",
            ["rc"] = $"{code}",
            ["target_rc"] = "0",
            ["desc"] = hasTimedOut ? "Timed Out" : ExitCodes.ElementAtOrDefault(code) ?? "unknown",
        });
    }
}
