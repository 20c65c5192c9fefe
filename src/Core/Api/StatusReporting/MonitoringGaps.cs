using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Problems;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Microkernel.V1;
using DriverState = Microkernel.V1.DriverState;
using NodeState = Microkernel.V1.NodeState;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Finds since when the resources of a node have not been monitored: a status must not claim what the answering node
/// cannot know.
/// </summary>
/// <param name="Snapshot">The store.</param>
/// <param name="Self">The node that answers.</param>
/// <param name="QuorumLost">When it lost its quorum; null while it has one.</param>
/// <param name="CoreGone">Since when a node's core is missing, though its heartbeats come; null while it is
/// there.</param>
internal sealed record MonitoringGaps(
    ClusterSnapshot Snapshot, string Self, DateTimeOffset? QuorumLost, Func<string, DateTimeOffset?> CoreGone)
{
    /// <summary>Since when an agent's resources on a node are not watched; null while they are.</summary>
    public Timestamp? GapSince(string node, string agent)
    {
        var since = node == Self ? null : QuorumLost ?? CoreGone(node);
        return (since ?? DriverGone(node, agent))?.ToTimestamp();
    }

    /// <summary>Instances whose agent does not answer. A silent core or driver is its node's problem.</summary>
    public IEnumerable<Problem> Problems(GetStatusResponse status) =>
        from resource in status.Resources
        from instance in resource.Instances
        where status.Quorate && instance.NotWatchedSince is not null && CoreGone(instance.Node) is null
        where status.Nodes.Any(node => node.Name == instance.Node && node.IsPresent()
            && node.Drivers.All(driver => driver.State == DriverState.Active))
        select Wording.AgentSilent(resource.Name, instance.Node, resource.Agent);

    private DateTimeOffset? DriverGone(string node, string agent)
    {
        var agentClass = AgentClass.Of(agent);
        if (agentClass.Length == 0 || Snapshot.Reports.GetValueOrDefault(node) is not { } report ||
            report.Drivers.Any(driver => driver.AgentClasses.Contains(agentClass)))
        {
            return null;
        }

        // Which of them ran such agents is no longer told. One that never came back has been away since its node
        // joined.
        var gone = report.Drivers.Where(driver =>
                driver.State != (int)DriverState.Active && driver.Capabilities.Contains((int)Capability.Resources))
            .Select(driver => driver.Since).Append(Snapshot.Members.GetValueOrDefault(node)?.Since);
        return gone.Max(since => since?.ToDateTimeOffset());
    }
}
