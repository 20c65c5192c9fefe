using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Kernel.Events;

/// <summary>Events about nodes and fencing.</summary>
internal static class MembershipEvents
{
    public static Event Joined(string node, string reason) => EventFactory.About(
        "Node", node, "NodeJoined", Severity.Info, $"{node} is online: {reason}");

    public static Event Silent(string node, TimeSpan silence) => EventFactory.About(
        "Node", node, "NodeSilent", Severity.Warning,
        $"{node} does not respond on any ring (last heard {DurationText.Measured(silence)} ago)",
        ("silence_ms", EventFactory.Milliseconds(silence)));

    public static Event Suspect(string node, TimeSpan grace) => EventFactory.About(
        "Node", node, "NodeSuspect", Severity.Info,
        $"{node} is silent; unless it is off, it has {DurationText.Format(grace)} to answer");

    public static Event NearMiss(string node, TimeSpan silence) => EventFactory.About(
        "Node", node, "NodeAnswered", Severity.Info,
        $"{node} answers again after {DurationText.Measured(silence)} of silence, and is not fenced",
        ("silence_ms", EventFactory.Milliseconds(silence)));

    public static Event Restarted(string node, TimeSpan silence) => EventFactory.About(
        "Node", node, "NodeRestarted", Severity.Warning,
        $"{node} is back with a new core after {DurationText.Measured(silence)} of silence: its host has "
        + "rebooted, or its daemons were restarted");

    public static Event Lost(string node, string reason) => EventFactory.About(
        "Node", node, "NodeLost", Severity.Critical, $"{node} is lost and may still run anything: {reason}");

    public static Event Left(string node, string reason) => EventFactory.About(
        "Node", node, "NodeLeft", Severity.Info, $"{node} is offline: {reason}");

    public static Event VotersChanged(string? promoted, IReadOnlyList<string> demoted, string reason) =>
        EventFactory.About("Node", promoted ?? demoted[0], "VotersChanged", Severity.Info, (promoted, demoted) switch
        {
            (null, [var one]) => $"{one} no longer votes: {reason}",
            (null, _) => $"{demoted.Count} nodes no longer vote: {reason}",
            (_, []) => $"{promoted} votes: {reason}",
            _ => $"{promoted} votes instead of {demoted[0]}: {reason}",
        });

    public static Event HeartbeatKeyReplaced(uint key) => EventFactory.About(
        "Cluster", "cluster", "HeartbeatKeyReplaced", Severity.Info,
        $"heartbeats are encrypted with key {key} alone; no node has the old one any more", ("key", $"{key}"));

    public static Event FencingStarted(string node, string reason) => EventFactory.About(
        "Node", node, "FencingStarted", Severity.Warning, $"fencing {node}: {reason}");

    public static Event FencingSucceeded(FencingRecord fencing, string device, TimeSpan wait)
    {
        var took = EventFactory.Milliseconds(fencing.Took.ToTimeSpan());
        return EventFactory.About(
            "Node", fencing.Node, "FencingSucceeded", Severity.Warning,
            $"{fencing.Node} is verified off by {device} after {DurationText.Measured(fencing.Took.ToTimeSpan())}"
                + (wait > TimeSpan.Zero ? $", of which the cluster itself waited {wait.TotalSeconds:F0} s" : "")
                + (fencing.FoundOff ? "; it was already off" : ""),
            ("device", device), ("duration_ms", took), ("found_off", fencing.FoundOff ? "true" : "false"));
    }

    public static Event FencingFailed(string node, string reason) => EventFactory.About(
        "Node", node, "FencingFailed", Severity.Critical,
        $"{node} could not be fenced, nothing of it is recovered: {reason}");

    public static Event FencingDelayed(string node, TimeSpan wait, bool followsOutage) => EventFactory.About(
        "Node", node, "FencingDelayed", Severity.Info,
        $"the cluster waits {wait.TotalSeconds:F0} s before it fences {node}, " + (followsOutage
            ? "whose fence device was out of reach too: its network port may be about to return"
            : "which may be alive and fencing this node"));

    public static Event FencingAbandoned(string node) => EventFactory.About(
        "Node", node, "FencingAbandoned", Severity.Info, $"the fencing of {node} was stopped: it is no longer needed");

    public static Event PoweredOn(string node, string device) => EventFactory.About(
        "Node", node, "PoweredOn", Severity.Info, $"{node} was powered on by {device}", ("device", device));

    public static Event PowerOnFailed(string node, string device, string reason) => EventFactory.About(
        "Node", node, "PowerOnFailed", Severity.Warning,
        $"{node} is fenced, but {device} could not give it its power back: {reason}", ("device", device));

    public static Event FencingConfirmed(string node, string by) => EventFactory.About(
        "Node", node, "FencingConfirmed", Severity.Critical, $"{by} says that {node} is off; it is taken as off");

    public static Event TookOver(string node, string other, string by) => EventFactory.About(
        "Cluster", "cluster", "TookOver", Severity.Warning,
        $"{node} continues without {other}, which {by} has verified off", ("by", by), ("node", other));

    public static Event Recovered(string node, string other, long revision, bool mayDropChanges) => EventFactory.About(
        "Cluster", "cluster", "RecoveredByOperator", Severity.Critical,
        $"{node} continues alone: an operator confirmed that {other} is off"
            + (mayDropChanges ? $"; what {other} changed after revision {revision} is dropped" : ""),
        ("revision", $"{revision}"));

    public static Event HistoryDropped(string node, string survivor, ulong entries, string folder) =>
        EventFactory.About(
            "Node", node, "HistoryDropped", Severity.Critical,
            $"{survivor} was recovered while {node} was off: {node} has dropped what it changed alone ({entries} entries of its log, "
                + $"kept in {folder}) and takes the state of {survivor}",
            ("entries", $"{entries}"), ("folder", folder));

    public static Event LeaderElected(string node, ulong term) => EventFactory.About(
        "Cluster", "cluster", "LeaderElected", Severity.Info, $"{node} leads in term {term}", ("term", $"{term}"));

    public static Event CutOff(string node) => EventFactory.About(
        "Node", node, "CutOffFromStorage", Severity.Critical,
        $"{node} was cut from its storage and stops what it runs: reboot it, then it is unfenced and joins again");

    public static Event QuorumLost(string node, TimeSpan since) => EventFactory.About(
        "Node", node, "QuorumLost", Severity.Critical,
        $"{node} has had no quorum for {DurationText.Measured(since)} and stops what it runs");
}
