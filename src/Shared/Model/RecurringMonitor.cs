using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>A monitor that recurs while a resource runs in a role.</summary>
/// <param name="Interval">Time between two, above zero.</param>
/// <param name="Timeout">How long one may take.</param>
/// <param name="Depth">How thoroughly the agent looks; 0 as a rule.</param>
public readonly record struct RecurringMonitor(TimeSpan Interval, TimeSpan Timeout, uint Depth)
{
    /// <summary>
    /// Returns the monitors of a resource in a role: those declared for it or for any role, and the cluster's default
    /// where none is declared. The least thorough is the first.
    /// </summary>
    /// <param name="resource">The resource.</param>
    /// <param name="promoted">Whether it is promoted.</param>
    /// <param name="cluster">The cluster.</param>
    public static IReadOnlyList<RecurringMonitor> Of(ResourceSpec resource, bool promoted, EffectiveCluster cluster)
    {
        var said = resource.Operations
            .Where(operation => operation.Operation == Operation.Monitor && IsFor(operation.Role, promoted)).ToList();
        if (said.Count == 0)
        {
            return cluster.MonitorInterval > TimeSpan.Zero
                ? [new RecurringMonitor(cluster.MonitorInterval, cluster.OperationTimeout, Depth: 0)] : [];
        }

        return Of(said, cluster);
    }

    /// <summary>Returns the monitors that are declared for the nodes where a resource does not run.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="cluster">The cluster.</param>
    public static IReadOnlyList<RecurringMonitor> OfStopped(ResourceSpec resource, EffectiveCluster cluster) =>
        Of(resource.Operations.Where(
            operation => operation is { Operation: Operation.Monitor, Role: Role.Stopped }), cluster);

    private static IReadOnlyList<RecurringMonitor> Of(IEnumerable<OperationSpec> said, EffectiveCluster cluster)
    {
        return [.. said.Where(operation => !operation.HasEnabled || operation.Enabled)
            .Select(operation => new RecurringMonitor(
                operation.Interval.ToTimeSpanOrNull() ?? cluster.MonitorInterval,
                operation.Timeout.ToTimeSpanOrNull() ?? cluster.OperationTimeout,
                operation.Depth))
            .Where(monitor => monitor.Interval > TimeSpan.Zero).Distinct().OrderBy(monitor => monitor.Depth)];
    }

    private static bool IsFor(Role role, bool promoted) => role switch
    {
        Role.Promoted => promoted,
        Role.Unpromoted => !promoted,
        Role.Stopped => false,
        _ => true,
    };
}
