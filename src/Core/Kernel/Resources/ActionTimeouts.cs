using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>The timeouts of actions. Pure.</summary>
internal static class ActionTimeouts
{
    /// <summary>What the resource declares for the operation, or the cluster's default.</summary>
    public static TimeSpan Declared(ClusterSnapshot snapshot, string resource, Order kind)
    {
        var spec = SpecOf(snapshot, resource);
        var operation = ActionKindMap.Of(kind).Declared;
        var timeout = spec.TimeoutOf(operation, snapshot.Cluster);
        return operation == Operation.Stop ? Waits.Longest(timeout, ForShutdown(snapshot, spec)) : timeout;
    }

    /// <summary>
    /// The longest of what is declared, what it was started with and, where nobody declared one, what its agent
    /// advises.
    /// </summary>
    public static TimeSpan Of(
        ClusterSnapshot snapshot, string resource, Order kind, ResourceRecord? record, TimeSpan advised = default) =>
        Waits.Longest(
            WithAdvice(snapshot, resource, kind, Declared(snapshot, resource, kind), advised),
            record?.Timeouts.GetValueOrDefault(ResourceOutcome.Name(kind))?.ToTimeSpan() ?? default);

    /// <summary>
    /// A timeout, raised to the agent's advice unless the resource or the cluster declares it. The cluster's does not
    /// shorten a migration, whose length depends on the guest's memory.
    /// </summary>
    public static TimeSpan WithAdvice(
        ClusterSnapshot snapshot, string resource, Order kind, TimeSpan timeout, TimeSpan advised)
    {
        var isOwn = SpecOf(snapshot, resource).Operations
            .Any(said => said.Operation == ActionKindMap.Of(kind).Declared && said.Timeout is not null);
        var isOfCluster = kind is not (Order.MigrateTo or Order.MigrateFrom)
            && snapshot.Find(Object.SpecOneofCase.Cluster, Defaults.ClusterName)?.Cluster.OperationTimeout is not null;
        return isOwn || isOfCluster ? timeout : Waits.Longest(timeout, advised);
    }

    /// <summary>How long the next action may have to wait for one whose end nobody saw.</summary>
    public static TimeSpan OfUnfinished(ResourceRecord? record) => record?.Unfinished?.Timeout?.ToTimeSpan() ?? default;

    /// <summary>A stop that waits for a clean shutdown needs time afterwards to cut the power.</summary>
    private static TimeSpan ForShutdown(ClusterSnapshot snapshot, ResourceSpec spec)
    {
        var parameter = snapshot.Agents.Declaring(spec.Agent, traits => traits.ShutdownTimeoutParameter.Length > 0)
            .ShutdownTimeoutParameter;
        return DurationText.TryParse(spec.Parameters.GetValueOrDefault(parameter, ""), out var wait)
            && wait < TimeSpan.FromDays(1)
                ? wait + TimeSpan.FromMinutes(1)
                : TimeSpan.Zero;
    }

    private static ResourceSpec SpecOf(ClusterSnapshot snapshot, string resource) =>
        snapshot.DeclarationOf(resource)?.Resource ?? new();
}
