using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>On the leader, asks the devices of a node that was lost in its maintenance whether it is off.</summary>
internal sealed class HeldNodeMonitor(FencingCoordinator fencing, ClusterTracker tracker, LeaderToken leader)
    : Controller
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    public override void Watch(Triggers on) => on.Change(now => (now.Members, now.Objects));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var held = snapshot.Members.Keys.Where(node =>
            snapshot.Members[node].State == MemberState.Unclean && FencingHold.DelaysOthers(snapshot, node)).ToList();
        await Task.WhenAll(held.Select(node => fencing.AcceptOffAsync(
            new FencingRequest(node, snapshot.Members[node].Reason, leader)
            {
                IsWanted = () => tracker.Current.Members.RevisionOf(node) == snapshot.Members.RevisionOf(node)
                    && tracker.Current.Reports.RevisionOf(node) == snapshot.Reports.RevisionOf(node),
            },
            ct)));
        return held.Count > 0 ? Interval : null;
    }
}
