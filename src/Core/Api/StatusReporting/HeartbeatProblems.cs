using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using NodeState = Microkernel.V1.NodeState;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of heartbeats and of who is a member.</summary>
internal static class HeartbeatProblems
{
    /// <summary>A core that is replaced, or started again, is back in less.</summary>
    public static readonly TimeSpan CoreReturnTime = TimeSpan.FromSeconds(3);

    /// <summary>Adds what is wrong now.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot, GetStatusResponse status)
    {
        if (ClusterFormation.Waits(snapshot))
        {
            problems.Add(ProblemKind.WaitingForAll.About("Cluster", "cluster",
                "The cluster forms, and starts nothing before all its members were online at the same time: waiting for "
                + $"{string.Join(", ", ClusterFormation.Missing(snapshot))}.",
                "Power them on. To continue without them: mkctl fence confirm NODE for each that you know is off."));
        }

        AddKeys(problems, snapshot);
        AddLeadersRingFaults(problems, snapshot, status);
        foreach (var (node, report) in OnlineNodes.Reports(snapshot))
        {
            foreach (var text in report.HeartbeatProblems)
            {
                problems.Add(ProblemKind.Heartbeat.About("Node", node,
                    $"The heartbeats of {node}: {text}",
                    $"Fix what the sentence names. {RingRedundancy.Of(status, [node])}".TrimEnd()));
            }
        }
    }

    /// <summary>Whether a node is offline because it left by an operator's wish.</summary>
    public static bool HasLeft(NodeStatus node, ClusterSnapshot snapshot) => node.State == NodeState.Offline &&
        snapshot.Find(Object.SpecOneofCase.Node, node.Name) is { Node.Leave: true };

    /// <summary>Adds each node whose heartbeat driver misses the core beside it.</summary>
    /// <param name="problems">Gets them.</param>
    /// <param name="snapshot">The store.</param>
    /// <param name="missing">How long a node's core has been missing; null while it is there.</param>
    public static void AddMissingCores(
        List<Problem> problems, ClusterSnapshot snapshot, Func<string, TimeSpan?> missing)
    {
        foreach (var (node, _) in snapshot.Members.Where(member => member.Value.State == MemberState.Online)
            .OrderBy(member => member.Key, StringComparer.Ordinal))
        {
            if (missing(node) is not { } time || time <= CoreReturnTime)
            {
                continue;
            }

            problems.Add(ProblemKind.CoreMissing.About("Node", node,
                $"Heartbeats of {node} arrive, but its core has been missing for {time.TotalSeconds:F0} s: what runs there continues "
                + $"unwatched. After {snapshot.Cluster.CoreTimeout.TotalSeconds:F0} s the node is fenced, unless it is a "
                + "witness.",
                $"Look at the log of microkerneld on {node}: its last line says why it ended."));
        }
    }

    /// <summary>The online nodes whose cores are there and do not work.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="failing">What the leader's checks say.</param>
    /// <param name="missing">How long a node's core has been missing; null while it is there.</param>
    public static IEnumerable<Problem> FailingCores(
        ClusterSnapshot snapshot, IDictionary<string, FailingCore> failing, Func<string, TimeSpan?> missing) => failing
        .Where(core => snapshot.Members.GetValueOrDefault(core.Key)?.State == MemberState.Online
            && !(missing(core.Key) > CoreReturnTime))
        .OrderBy(core => core.Key, StringComparer.Ordinal)
        .Select(core => ProblemKind.CoreMissing.About("Node", core.Key,
            $"The core of {core.Key} {core.Value.Reason}: what runs there is not known. After "
            + $"{snapshot.Cluster.CoreTimeout.TotalSeconds:F0} s the node is fenced, unless it is a witness.",
            $"Check that the cores reach each other on their TCP port, and look at the log of microkerneld on {core.Key}."));

    /// <summary>In a large cluster only the leader hears all nodes.</summary>
    private static void AddLeadersRingFaults(List<Problem> problems, ClusterSnapshot snapshot, GetStatusResponse status)
    {
        if (status.Leader == status.Node || snapshot.Reports.GetValueOrDefault(status.Leader) is not { } report)
        {
            return;
        }

        problems.AddRange([
            .. from fault in report.RingFaults
               where snapshot.Members.GetValueOrDefault(fault.Node)?.State == MemberState.Online
               group fault.Node by fault.Ring into unheard
               where !problems.Exists(own => own.Code == ProblemKind.RingFault.Code && own.About.Name == unheard.Key)
               select ProblemKind.RingFault.About("Ring", unheard.Key,
                   $"{status.Leader} does not hear {string.Join(", ", unheard)} on ring {unheard.Key}.",
                   "Look at its network. Meanwhile another ring carries heartbeats."),
        ]);
    }

    private static void AddKeys(List<Problem> problems, ClusterSnapshot snapshot)
    {
        if (snapshot.HeartbeatKey is not { } key || (key.Next is null && key.Former is null))
        {
            return;
        }

        var behind = HeartbeatKeyRotation.Behind(snapshot).ToList();
        if (behind.Count > 0)
        {
            problems.Add(ProblemKind.KeyRotation.About("Cluster", "cluster",
                $"The new heartbeat key waits until these nodes have it: {string.Join(", ", behind)}.",
                "If it stays so, check the heartbeat drivers there. Heartbeats continue with the old key."));
        }
    }
}
