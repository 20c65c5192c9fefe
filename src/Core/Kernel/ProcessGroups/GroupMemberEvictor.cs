using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>On the leader, evicts from their process groups the members that can no longer write.</summary>
internal sealed class GroupMemberEvictor(GroupStore groups, LeaderToken leader, EventRecorder events) : Controller
{
    public override void Watch(Triggers on) => on.While(now => !now.Groups.IsEmpty);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var (group, member) in GroupEvictionPolicy.Find(snapshot))
        {
            var builder = await groups.ChangeAsync(
                group, builder => builder.Lose(member.Node, member.Boot), () => [leader.Comparison], ct);
            if (builder.Events.Count > 0)
            {
                events.Record(EventFactory.About("Node", member.Node, "GroupMemberLost", Severity.Info,
                    $"{member.Node} is out of the group {group}: it is proven that it can write no more",
                    ("group", group)));
            }
        }

        return null;
    }
}
