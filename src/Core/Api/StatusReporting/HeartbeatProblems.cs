using Microkernel.Api.Problems;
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
            problems.Add(Wording.Forming(ClusterFormation.Missing(snapshot)));
        }

        if (status.Rings.Count == 0 && status.Nodes.Count > 1)
        {
            problems.Add(Wording.NoRing(status.Cluster));
        }

        AddKeys(problems, snapshot);
        AddLeadersRingFaults(problems, snapshot, status);
        foreach (var (node, report) in OnlineNodes.Reports(snapshot))
        {
            foreach (var text in report.HeartbeatProblems)
            {
                problems.Add(Wording.Heartbeat(node, text, RingRedundancy.Of(status, [node])));
            }
        }
    }

    /// <summary>Whether a node is offline because it left by an operator's wish.</summary>
    public static bool HasLeft(NodeStatus node, ClusterSnapshot snapshot) => node.State == NodeState.Offline &&
        snapshot.Find(Object.SpecOneofCase.Node, node.Name) is { Node.Leave: true }
        && snapshot.Members.GetValueOrDefault(node.Name)?.Proof is null or { WasOff: true };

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

            problems.Add(Wording.CoreMissing(node, time.TotalSeconds, snapshot.Cluster.CoreTimeout.TotalSeconds));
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
        .Select(core => Wording.CoreFails(core.Key, core.Value.Reason, snapshot.Cluster.CoreTimeout.TotalSeconds));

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
               select Wording.RingFault(unheard.Key, status.Leader, unheard),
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
            problems.Add(Wording.KeyRotation(behind));
        }
    }
}
