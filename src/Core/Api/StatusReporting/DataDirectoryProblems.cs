using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problem of a node whose host is on, and has come without the data directory that it had.</summary>
internal static class DataDirectoryProblems
{
    /// <summary>Returns it; null for any other node.</summary>
    public static Problem? Of(NodeStatus node, GetStatusResponse status, ClusterSnapshot snapshot)
    {
        if (WaitingHosts.ObstacleOf(snapshot, node.Name, status.Quorate ? null : status.Node) is { } obstacle)
        {
            return ProblemKind.DataDirectory.About("Node", node.Name,
                $"{node.Name} came back with an empty data directory, and waits to rejoin: {obstacle}.",
                "If its directory is only not mounted, mount it. Otherwise it rejoins by itself " + (status.Quorate
                    ? $"once its former self is proven off; to have that now: mkctl fence {node.Name}"
                    : "once the others have a quorum without it."));
        }

        return OnlineNodes.Reports(snapshot)
            .Any(report => report.Value.RefusedMembers.Any(member => ClusterMember.NumberOf(member) == node.Id))
            ? ProblemKind.DataDirectory.About("Node", node.Name,
                $"{node.Name} came back with another data directory, and is refused: it has lost its log and its votes.",
                "Mount its own directory again. If that is gone, empty this one and start its core: it rejoins by itself.")
            : null;
    }
}
