using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Reporting;

/// <summary>The notices that a plan may have. Their codes are released names.</summary>
internal static class Notices
{
    public static Notice NodeNotFenced(Node node, Reason against) => Blocked("node-not-fenced", null, node.Name,
        $"{node.Because(ReasonKind.NodeMayRunAnything)}; it is not fenced, as {against}: nothing that may run there is started elsewhere "
        + "until it is back, or confirmed to be off");

    public static Notice ResourceBlocked(string code, Instance instance, Node? node, Reason why) =>
        Blocked(code, instance.Name, node?.Name, $"{instance.Name} is blocked: {why}");

    public static Notice NoNode(string resource, Reason why) =>
        Blocked("no-node", resource, null, $"{resource} runs nowhere: {why}");

    public static Notice NonePromoted(string resource, Reason why) =>
        Blocked("none-promoted", resource, null, $"{resource} runs, and is promoted nowhere: {why}");

    public static Notice HeldUp(ActionKind kind, string resource, string node, Reason why) => kind == ActionKind.Fence
        ? Blocked("fencing-held-up", null, node, $"{node} is not fenced yet: {why}")
        : Blocked(kind == ActionKind.Start ? "start-held-up" : "action-held-up", resource, node,
            $"{resource} is not {Done(kind)} on {node} yet: {why}");

    public static Notice MoveImpossible(RequestedMove request, Reason why) =>
        Blocked("move-impossible", request.Resource, request.To,
            $"{request.Resource} cannot move {(request.To is null ? $"away from {request.AwayFrom}" : $"to {request.To}")} now: {why}");

    public static Notice MoveOfNothing(RequestedMove request) =>
        new(NoticeKind.Warning, "move-of-nothing", request.Resource, null,
            $"the request to move {request.Resource} is dropped: there is no such resource or group");

    private static Notice Blocked(string code, string? resource, string? node, string message) =>
        new(NoticeKind.Blocked, code, resource, node, message);

    private static string Done(ActionKind kind) => kind switch
    {
        ActionKind.Probe => "probed",
        ActionKind.Start => "started",
        ActionKind.Stop => "stopped",
        ActionKind.Promote => "promoted",
        ActionKind.Demote => "demoted",
        ActionKind.Reload => "reloaded",
        _ => "migrated",
    };
}
