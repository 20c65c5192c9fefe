using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>
/// Finds the members of process groups that can no longer write. Silence is no reason, and a node that only left the
/// cluster may still hold locks. Pure.
/// </summary>
internal static class GroupEvictionPolicy
{
    public static IEnumerable<(string Group, GroupMemberRecord Member)> Find(ClusterSnapshot snapshot) =>
        from pair in snapshot.Groups
        from member in pair.Value.Members
        where IsGone(snapshot, member)
        select (pair.Key, member);

    private static bool IsGone(ClusterSnapshot snapshot, GroupMemberRecord member)
    {
        var judged = snapshot.Members.GetValueOrDefault(member.Node);
        var report = snapshot.Reports.GetValueOrDefault(member.Node);
        return judged is { State: MemberState.Offline, Proof: not null } ||
            (report is not null && ClusterFormation.BootOf(report) != member.Boot) ||
            // It was taken out of the cluster, which nobody does with one that is there.
            (judged is null && report is null);
    }
}
