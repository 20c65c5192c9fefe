using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Gives a boot grace period to the last hosts of a cluster shutdown, which have no quorum left to record that they
/// left. They are marked before the quorum ends. When the cluster forms again, nothing starts before they are back or
/// fenced. Pure.
/// </summary>
internal static class ShutdownGracePeriod
{
    /// <summary>Servers that get their power together differ by minutes in how long they take to boot.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(3);

    /// <summary>Says why a node that seems lost is waited for; null when it is not.</summary>
    public static string? WaitFor(MembershipInput input, NodeEvidence node)
    {
        var timeout = Waits.Longest(BootTime, input.Snapshot.Cluster.PostJoinDelay);
        var hasBooted = node.SinceAnswer < input.Leading
            || WaitingHosts.ObstacleOf(input.Snapshot, node.Node) is not null;
        return node.Member.MayBeShutDown && !hasBooted && input.Leading < timeout
            ? $"it may have been shut down after the others, and has {DurationText.Format(timeout)} to boot"
            : null;
    }

    /// <summary>Adds to the leader's changes those of the marks.</summary>
    public static void Mark(MembershipInput input, List<MemberChange> changes)
    {
        MemberRecord After(NodeEvidence node) => changes.Find(change => change.Node == node.Node)?.After ?? node.Member;

        var online = input.Nodes.Where(node => After(node).State == MemberState.Online).ToList();
        // Votes pass to the nodes that stay, so the quorum lasts as long as enough of those are left.
        var isEnding = input.Nodes.Any(node => node.Spec!.Leave)
            && online.Count(node => node is { Spec.Leave: false, CanVote: true })
                <= ClusterSize.VotersOf(input.Snapshot, input.Nodes.Count(node => node.CanVote)) / 2;
        foreach (var node in online)
        {
            if (After(node).MayBeShutDown != isEnding && (isEnding || node.Core is { Fault: null }))
            {
                var marked = MemberTransition.MarkForShutdown(After(node), isEnding);
                changes.RemoveAll(change => change.Node == node.Node);
                changes.Add(new MemberChange(node.Node, node.Member, marked));
            }
        }
    }
}
