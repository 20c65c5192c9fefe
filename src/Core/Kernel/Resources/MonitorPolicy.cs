using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Decides when a resource is monitored. Pure.</summary>
internal static class MonitorPolicy
{
    /// <summary>The monitors that recur for a resource as it is recorded, the least thorough first.</summary>
    public static IReadOnlyList<RecurringMonitor> DueFor(
        ClusterSnapshot snapshot, string resource, ResourceRecord record)
    {
        if (snapshot.DeclarationOf(resource) is not { } declared || snapshot.IsInMaintenance(declared))
        {
            return [];
        }

        // What was stopped or broken by hand may be repaired by hand.
        var isByHand = record.UnmanagedFinding.Length > 0;
        return InstanceState.Of(record).Phase switch
        {
            InstancePhase.Stopped when !isByHand && ResourceOutcome.WhyUnfit(record) is not null => [],
            InstancePhase.Stopped when !isByHand => RecurringMonitor.OfStopped(declared.Resource, snapshot.Cluster),
            InstancePhase.Failed when !isByHand && !IsIgnored(declared.Resource, record) => [],
            InstancePhase.Running or InstancePhase.Stopped or InstancePhase.Failed =>
                RecurringMonitor.Of(declared.Resource, record.Promoted, snapshot.Cluster),
            _ => [],
        };
    }

    /// <summary>Whether a driver's report contradicts the record of a resource that this driver runs.</summary>
    public static bool IsNews(ResourceChange change, ResourceRecord? record, IEnumerable<string> agentClasses) =>
        record is { State: RecordedState.Started } && agentClasses.Contains(AgentClass.Of(record.Agent))
        && (change.State, record.Pending) switch
        {
            // No action's result says this, and the action under way may not see the failure.
            (ResourceState.Unspecified, _) => true,
            (_, not PendingOrder.Unspecified) => false,
            (ResourceState.Stopped or ResourceState.Failed, _) => true,
            (ResourceState.Promoted, _) => !record.Promoted,
            (ResourceState.Started, _) => record.Promoted,
            _ => false,
        };

    /// <summary>
    /// Whether a driver's doubt calls for a probe, because a stopped resource may have been started. What people may
    /// start by hand is probed when the cluster takes it over.
    /// </summary>
    public static bool NeedsProbe(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        var resource = InstanceNames.ResourceOf(at.Resource);
        return InstanceState.Of(record).Phase == InstancePhase.Stopped && snapshot.DeclarationOf(resource) is not null
            && !snapshot.NotProbedOn(at.Node).Contains(resource)
            && Refreshes.Unmanaged(snapshot, at.Node).All(one => one.Name() != resource);
    }

    /// <summary>
    /// Whether a step of a clone's change announces an action on this node, before which no monitor may run. MariaDB's
    /// agent gives up its role when it is notified of the demotion, and stands for election in the next monitor.
    /// </summary>
    public static bool PrecedesAction(Node.V1.ExecuteRequest step, string node)
    {
        var lists = step.Notification;
        var operation = lists.GetValueOrDefault("notify_operation") ?? ResourceOutcome.Name(step.Order);
        return (lists.GetValueOrDefault("notify_type") == "pre" && IsListed(operation))
            || (operation == "demote" && IsListed("stop"));

        bool IsListed(string list) => lists.GetValueOrDefault($"notify_{list}_uname", "").Split(' ').Contains(node);
    }

    /// <summary>Nobody acts on a failure that is to be ignored, so only a monitor can see it end.</summary>
    private static bool IsIgnored(V1.ResourceSpec spec, ResourceRecord record) =>
        FailureCounts.LastOperation(record) == V1.Operation.Monitor
        && spec.Operations.Where(one => one.Operation == V1.Operation.Monitor).Select(one => one.OnFail).Distinct()
            .SequenceEqual([V1.OnFail.Ignore]);
}
