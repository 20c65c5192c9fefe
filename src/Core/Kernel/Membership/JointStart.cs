using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Has the nodes of a stopped cluster join together. A node that has left counts as empty, so the first to join would
/// otherwise start services before the others were probed for what a person has started there meanwhile.
/// </summary>
internal sealed class JointStart
{
    private TimeSpan? _since;

    /// <summary>Withholds arrivals while another node is about to join, for at most the timeout of a core.</summary>
    public IEnumerable<MemberChange> Filter(MembershipInput input, IReadOnlyList<MemberChange> changes)
    {
        var hosts = input.Nodes.Where(node => !node.IsWitness).ToList();
        var arrivals = changes.Where(change => change.After.State == MemberState.Online
            && hosts.Exists(node => node.Node == change.Node)).ToList();
        var waits = arrivals.Count > 0 && hosts.TrueForAll(node => node.Member.State == MemberState.Offline)
            && hosts.Exists(node => IsReturning(input, node) && !arrivals.Exists(change => change.Node == node.Node));
        _since = waits ? _since ?? input.Leading : null;
        return input.Leading - _since < input.Snapshot.Cluster.CoreTimeout ? changes.Except(arrivals) : changes;
    }

    private static bool IsReturning(MembershipInput input, NodeEvidence node)
    {
        var cluster = input.Snapshot.Cluster;
        var answers = node.Node == input.Self || node.IsHeard || node.Core is { Fault: null }
            || (node.SinceAnswer ?? input.Leading) < cluster.HeartbeatTimeout + cluster.GracePeriod;
        return answers && node is { Phase: NodePhase.Left, Spec.Leave: false, Report: not null };
    }
}
