using Microkernel.Api.Problems;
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
            return Wording.EmptyDataDirectory(node.Name, obstacle, status.Quorate);
        }

        return OnlineNodes.Reports(snapshot)
            .Any(report => report.Value.RefusedMembers.Any(member => ClusterMember.NumberOf(member) == node.Id))
            ? Wording.OtherDataDirectory(node.Name)
            : null;
    }
}
