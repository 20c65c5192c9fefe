using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Groups problems and events that belong to one incident. A code that is not listed here is a topic of its own.
/// </summary>
internal static class Topics
{
    public const string Quorum = "quorum", Transition = "transition";

    public static string OfNode(string node) => $"node/{node}";

    public static string OfResource(string resource) => $"resource/{resource}";

    /// <summary>Returns the name of what a topic is about.</summary>
    public static string SubjectOf(string topic) => topic.Split('/', 2).ElementAtOrDefault(1) ?? "";

    /// <summary>Whether it is a forecast of the drill, which also disappears when it has come true.</summary>
    public static bool IsForecast(string topic) => topic.StartsWith("MK-DRILL", StringComparison.Ordinal);

    public static bool IsLackOfCopy(string code) =>
        code is "MK-RESOURCE-DEGRADED" or "MK-DRBD-DISCONNECTED" or "MK-PATRONI-MEMBER";

    public static string Of(Problem problem) => Of(problem.Code, problem.About);

    public static string Of(Event happened) => Of(happened.Code, happened.About);

    private static string Of(string code, ObjectReference? about) => (code, about?.Name ?? "") switch
    {
        ("MK-QUORUM-LOST", var node) when about?.Kind == "Node" => OfNode(node),
        ("MK-QUORUM-LOST" or "MK-NO-LEADER" or "QuorumLost" or "TookOver" or "RecoveredByOperator", _) => Quorum,
        ("MK-NODE-UNCLEAN" or "MK-NODE-OFFLINE" or "MK-WITNESS-LOST" or "MK-CORE-MISSING" or "MK-TWO-NODES"
            or "MK-NODE-SUSPECT" or "MK-CANNOT-JOIN" or "NodeSilent" or "NodeLost"
            or "FencingStarted" or "FencingSucceeded" or "FencingFailed" or "FencingConfirmed" or "PowerOnFailed"
            or "NodeRestarted" or "SelfFencing"
            or "SelfFenced" or "CutOffFromStorage" or HostRestarts.Code, var node) => OfNode(node),
        ("MK-RESOURCE-FAILED" or "MK-RESOURCE-DOWN" or "MK-RESOURCE-FAILURES" or "OperationFailed"
            or "MonitorFailed" or "CheckFailed" or "MoveFailed", var resource) =>
            OfResource(resource),
        ("MK-IN-TRANSITION", _) => Transition,
        ("MK-FENCE-DEVICE" or "FenceDeviceFailed", var device) => $"device/{device}",
        ("MK-DRIVER-MISSING" or "MK-DRIVER-UNREACHABLE" or "DriverEnded", var node) => $"drivers/{node}",
        (_, var name) => $"{code}/{name}",
    };
}
