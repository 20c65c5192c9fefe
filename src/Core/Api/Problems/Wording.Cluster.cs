using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>
/// The text of every problem that a core finds: a code, a message with its arguments, and a remedy. This part has those
/// of the cluster as a whole.
/// </summary>
internal static partial class Wording
{
    public static Problem NoLeader(string cluster) =>
        ProblemKind.NoLeader.About("Cluster", cluster,
            $"An election is under way.",
            "Wait a few seconds and look again.");

    public static Problem Maintenance(string cluster) =>
        ProblemKind.Maintenance.About("Cluster", cluster,
            $"The cluster is in maintenance: nothing is started, stopped or recovered.",
            "When done: mkctl maintenance off", Advice.EndMaintenance);

    public static Problem FencingDisabled(string cluster) =>
        ProblemKind.FencingDisabled.About("Cluster", cluster,
            $"Fencing is disabled: what a lost node ran is not recovered by itself.",
            "Declare FenceDevices and FencingLevels and set fencingEnabled: true.");

    public static Problem QuorumLost(
        string cluster, string node, uint quorum, uint voters, string? fenced, string outlook) =>
        ProblemKind.QuorumLost.About("Cluster", cluster,
            $"{node} has no quorum: {quorum} of {voters} voters are needed. "
            + $"{(fenced is null ? "" : fenced + " is being fenced. ")}{outlook}",
            fenced is null
                ? "Bring nodes or networks back. Nothing is started without a quorum."
                : $"Wait: whichever of {node} and {fenced} fences the other first continues alone.");

    public static Problem TwoNodes(string self, string node, string reason, bool continuesByItself, bool isHeard) =>
        ProblemKind.TwoNodes.About("Node", node,
            $"{self} does not continue without {node}: {reason}.",
            continuesByItself ? "Nothing: it continues by itself." : (isHeard
                ? $"{node} is on: check that microkerneld runs there, and look at its status. If that waits too, "
                    + "switch off the node whose changes may be dropped, then on the other"
                : $"Bring {node} back. If it is broken, see that it is off, then on {self}")
                + ": mkctl recover --i-know-the-others-are-off");

    public static Problem TwoNodesUnfenced(string self, string node, string reason) =>
        ProblemKind.TwoNodes.About("Node", node,
            $"{self} does not continue without {node}: {reason}.",
            $"Bring {node} back, or fence it with 'mkctl fence {node}'. If its fence device fails, correct its "
            + $"password on {self}, or see that {node} is off, then on {self}: mkctl fence confirm {node}");

    public static Problem Forming(IEnumerable<string> nodes) =>
        ProblemKind.WaitingForAll.About("Cluster", "cluster",
            $"The cluster forms, and starts nothing before all its members were online at the same time: waiting "
            + $"for {nodes}.",
            "Power them on. To continue without them: mkctl fence confirm NODE for each that you know is off.");

    public static Problem KeyRotation(IEnumerable<string> nodes) =>
        ProblemKind.KeyRotation.About("Cluster", "cluster",
            $"The new heartbeat key waits until these nodes have it: {nodes}.",
            "If it stays so, check the heartbeat drivers there. Heartbeats continue with the old key.");

    public static Problem Planner(string cluster, string reason) =>
        ProblemKind.Planner.About("Cluster", cluster,
            $"The planner fails, so no resource is started, stopped or recovered: {reason}",
            "Undo the last change of the configuration; 'mkctl audit' lists it. Lost nodes are still fenced.");

    public static Problem StoreFilling(string cluster, StoreSpace space) =>
        ProblemKind.StoreFull.About("Cluster", cluster,
            $"The store's {space.QuotaBytes >> 20} MiB are nearly used up. Then clients such as Patroni cannot write.",
            "Delete the keys that a client no longer needs, or raise store-quota on each node. "
            + "'mkctl explain MK-STORE-FULL' shows how to find them.");

    public static Problem AttributesFilling(string node, string driver) =>
        ProblemKind.AttributesFull.About("Node", node,
            $"The attributes of driver {driver} on {node} are near their limit, beyond which new ones are dropped.",
            "Find the agent that sets so many or such long ones: mkctl status -o json");

    public static Problem EtcdFull(string cluster, string reason) =>
        ProblemKind.Store.About("Cluster", cluster,
            $"The external etcd is full and refuses writes: {reason}. Nothing can be started, moved or configured.",
            "Run 'etcdctl defrag' for each member of etcd, then 'etcdctl alarm disarm'.");

    public static Problem EtcdFails(string cluster, string reason) =>
        ProblemKind.Store.About("Cluster", cluster,
            $"The external etcd does not take requests: {reason}",
            "Check it with 'etcdctl endpoint status' and 'etcdctl endpoint health'; compare the settings store "
            + "and store-*.");

    public static Problem NoNotifier() =>
        ProblemKind.Alert.About("Cluster", "cluster",
            $"Alerts are declared, but microkernel-notify runs on no node: nobody is notified.",
            "Install and start it on every node, then: mkctl notify test");

    public static Problem AlertFails(string alert, string node, string reason) =>
        ProblemKind.Alert.About("Alert", alert,
            $"Alert {alert} is not delivered from {node}: {reason}",
            $"Fix the cause, then: mkctl notify test {alert}");
}
