using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>The settings of a resource, with what its group and the cluster say filled in.</summary>
public static class ResourceSettings
{
    /// <summary>Tells whether the resource or its group has the target role Stopped.</summary>
    public static bool IsDisabled(this ResourceSpec resource, GroupSpec? group) =>
        resource.TargetRole == TargetRole.Stopped || group?.TargetRole == TargetRole.Stopped;

    /// <summary>Tells whether the resource or its group is in maintenance.</summary>
    public static bool IsInMaintenance(this ResourceSpec resource, GroupSpec? group) =>
        resource.Maintenance || group is { Maintenance: true };

    /// <summary>Tells whether the cluster acts on it: nothing around it is unmanaged or in maintenance.</summary>
    public static bool IsManaged(this ResourceSpec resource, GroupSpec? group, EffectiveCluster cluster) =>
        resource is not { HasManaged: true, Managed: false } && group is not { HasManaged: true, Managed: false }
        && !resource.IsInMaintenance(group) && !cluster.Maintenance;

    /// <summary>Returns its score for the node that it runs on.</summary>
    public static int EffectiveStickiness(this ResourceSpec resource, GroupSpec? group, EffectiveCluster cluster) =>
        resource.HasStickiness ? resource.Stickiness
        : group is { HasStickiness: true } ? group.Stickiness
        : cluster.Stickiness;

    /// <summary>Returns its priority, or else its group's.</summary>
    public static int EffectivePriority(this ResourceSpec resource, GroupSpec? group) =>
        resource.Priority != 0 ? resource.Priority : group?.Priority ?? 0;

    /// <summary>Returns the age at which a failure no longer counts; null: it counts until cleaned up.</summary>
    public static TimeSpan? EffectiveFailureTimeout(this ResourceSpec resource) =>
        resource.FailureTimeout.ToTimeSpanOrNull() is { Ticks: not 0 } timeout ? timeout : null;

    /// <summary>Returns how long an operation may take.</summary>
    public static TimeSpan TimeoutOf(this ResourceSpec resource, Operation operation, EffectiveCluster cluster) =>
        resource.Operations.FirstOrDefault(o => o.Operation == operation)?.Timeout.ToTimeSpanOrNull()
        ?? cluster.OperationTimeout;

    /// <summary>Returns what a failure of an operation leads to.</summary>
    public static OnFail OnFailOf(this ResourceSpec resource, Operation operation, EffectiveCluster cluster) =>
        resource.Operations.FirstOrDefault(o => o.Operation == operation) is { OnFail: not OnFail.Unspecified } declared
            ? declared.OnFail
            : operation != Operation.Stop ? OnFail.Restart
            : cluster.FencingEnabled ? OnFail.Fence
            : OnFail.Block;
}
