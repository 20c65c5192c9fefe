using Microkernel.Api.Problems;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Api.Verdicts;

/// <summary>
/// Gives a problem to each verdict that is not positive, unless one that was found explains it. So whatever counts
/// problems, as earlier clients do, agrees with the verdicts. Pure.
/// </summary>
internal static class VerdictProblems
{
    /// <summary>These leave everything on their node unknown.</summary>
    private static readonly string[] OfSilentNodes =
    [
        ProblemKind.NodeUnclean.Code, ProblemKind.NodeSuspect.Code, ProblemKind.CoreMissing.Code,
        ProblemKind.DriverUnreachable.Code, ProblemKind.NodeOffline.Code, ProblemKind.WaitingForAll.Code,
    ];

    public static List<Problem> Of(GetStatusResponse status)
    {
        // The loss of the quorum explains everything.
        if (!status.Quorate)
        {
            return [];
        }

        var found = status.Problems.Where(problem => problem.Severity >= Severity.Warning)
            .ToLookup(problem => (problem.About.Kind, problem.About.Name));
        return
        [
            .. status.Nodes.Select(node => OfNode(node, found[("Node", node.Name)])).OfType<Problem>(),
            .. status.Resources.Select(resource => OfResource(resource, status, found)).OfType<Problem>(),
            .. from resource in status.Resources
               where resource.Verdict.Transient
               orderby resource.Verdict.Planned
               group resource by resource.Verdict.Availability into alike
               select Wording.InTransition(status.Cluster, [.. alike.Select(one => one.Name)], alike.First().Verdict),
        ];
    }

    private static Problem? OfNode(NodeStatus node, IEnumerable<Problem> found) => node.Verdict.Availability switch
    {
        Availability.Available or Availability.Stopped => null,
        Availability.Degraded => found.Any(problem => Headlines.Of(problem) == node.Verdict.Reason)
            ? null
            : Wording.NodeUnhealthy(node.Name, node.Verdict.Reason),
        _ when found.Any() => null,
        _ => new(Wording.NodeUnknown(node.Name, node.Verdict.Reason)) { Transient = node.Verdict.Transient },
    };

    private static Problem? OfResource(
        ResourceStatus resource, GetStatusResponse status, ILookup<(string, string), Problem> found)
    {
        var name = resource.Name;
        var reason = resource.Verdict.Reason;
        return resource.Verdict.Availability switch
        {
            Availability.Available or Availability.Stopped => null,
            _ when resource.Verdict.Transient => null,
            _ when resource.Verdict.Planned => Wording.ResourceDownAsPlanned(name, reason, CommandsToEnd(status)),
            Availability.Down when resource.Instances.Any(one => one.Check?.State == CheckState.Failing) =>
                Wording.ApplicationFails(name, reason),
            Availability.Down => Wording.ResourceDown(name, reason),
            _ when resource.Instances.Any(instance =>
                found[("Node", instance.Node)].Any(problem => OfSilentNodes.Contains(problem.Code))) => null,
            _ when found[("Resource", name)].Any(problem => problem.Severity == Severity.Critical
                || problem.Message.Contains(reason, StringComparison.Ordinal)) => null,
            Availability.Degraded => Wording.ResourceDegraded(name, reason),
            _ => Wording.ResourceUnknown(name, reason),
        };
    }

    private static IEnumerable<string> CommandsToEnd(GetStatusResponse status) =>
        status.Maintenance ? ["mkctl maintenance off"]
        : status.Nodes.All(node => node.Witness || node.State == NodeState.Offline) ? ["mkctl cluster start"]
        : from node in status.Nodes
          where node is { Standby: true } or { Witness: false, State: NodeState.Offline }
          select $"mkctl {(node.Standby ? "unstandby" : "node up")} {node.Name}";
}
