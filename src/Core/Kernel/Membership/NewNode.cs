using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// A node whose machine has never had a core in this cluster. It runs nothing, so it is offline until that core
/// reports.
/// </summary>
internal static class NewNode
{
    /// <param name="reason">For people.</param>
    /// <param name="time">The clock.</param>
    /// <param name="before">The record of the node's last machine. If that only lost its storage, it still has to boot
    /// before it is let in.</param>
    public static MemberRecord Record(string reason, TimeProvider time, MemberRecord? before = null) =>
        new MemberTransition(MemberEvent.Added, reason).Apply(before, time.GetUtcNow());

    /// <summary>
    /// What is written as it joins; nothing where an earlier machine of its name may still run something.
    /// </summary>
    public static IEnumerable<RequestOp> Joins(ClusterSnapshot snapshot, string node, TimeProvider time)
    {
        var before = snapshot.Members.GetValueOrDefault(node);
        return before is { State: not MemberState.Offline, Incarnation.Length: > 0 }
            ? []
            : [Tables.Members.Put(node, Record("it has joined, and its core has yet to start", time, before))];
    }

    public static bool Is(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)
        is { State: MemberState.Offline, Incarnation: "", Proof: null or { BootId.Length: > 0 } } &&
        !snapshot.Reports.ContainsKey(node);
}
