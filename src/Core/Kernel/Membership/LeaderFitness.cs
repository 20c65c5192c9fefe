using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using DriverState = Microkernel.V1.DriverState;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>Decides whether another node would be a better leader. Pure.</summary>
internal static class LeaderFitness
{
    /// <summary>
    /// Who is to lead instead, and why; null when this leader can do its job, or nobody could do it better.
    /// </summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="self">The leader.</param>
    /// <param name="candidates">Who can lead, the best first.</param>
    /// <param name="core">What the leader's checks say of a node's core.</param>
    public static (string Node, string Reason)? Successor(
        ClusterSnapshot snapshot, string self, IEnumerable<Object> candidates, Func<string, CoreCondition?> core)
    {
        var staying = candidates.Where(node => !node.Node.Leave).Select(node => node.Name()).ToList();
        var working = staying.Where(successor => core(successor) is { Fault: null }).ToList();
        if (core(self) is { } own && own.HasFailed(snapshot.Cluster.CoreTimeout) && staying.Count > 0)
        {
            return (working.Concat(staying).First(), $"its core {own.Fault}");
        }

        if (ReachesNobody(snapshot, self, core, snapshot.Cluster.CoreTimeout) && staying.Count > 0)
        {
            return (staying[0], "it reaches no other core");
        }

        return snapshot.OfKind(Object.SpecOneofCase.Ring).Any() && !HasHeartbeats(snapshot, self) &&
            working.Find(successor => HasHeartbeats(snapshot, successor)) is { } listener
            ? (listener, "it has no heartbeat driver")
            : null;
    }

    /// <summary>
    /// Whether the cores of all other online nodes, and they are several, seem to fail: more likely the leader does.
    /// </summary>
    public static bool ReachesNobody(
        ClusterSnapshot snapshot, string self, Func<string, CoreCondition?> core, TimeSpan time)
    {
        var others =
            snapshot.Members.Where(member => member.Key != self && member.Value.State == MemberState.Online).ToList();
        return others.Count > 1 && others.All(member => core(member.Key)?.HasFailed(time) == true);
    }

    private static bool HasHeartbeats(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node)?.Drivers.Any(driver =>
            driver.State == (int)DriverState.Active && driver.Capabilities.Contains((int)Capability.Heartbeat)) == true;
}
