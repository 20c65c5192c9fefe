using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>What each <see cref="ResourceTarget"/> asks of a status.</summary>
public static class ResourceTargets
{
    /// <summary>A start can succeed although its process ends at once; the first monitor sees that by then.</summary>
    private static readonly TimeSpan Probation = TimeSpan.FromSeconds(1);

    /// <summary>One that has failed before may only be between two failures.</summary>
    private static readonly TimeSpan ProbationAfterFailures = TimeSpan.FromSeconds(10);

    /// <summary>Returns what is not so yet; null when all is.</summary>
    public static string? Missing(this AwaitedResources goal, GetStatusResponse status) =>
        goal.ToEnd(status).Select(one => $"{one.Name} is {Word(one.State)} on {one.Node}")
            .Concat(goal.ToMove(status).Select(PlaceOf))
            .Concat(goal.Pending(status).Select(request => request.Message))
            .Concat(goal.ToServe(status).Select(one => WhyNotServing(one, status)).OfType<string>())
            .Concat(goal.Mismanaged(status)).FirstOrDefault();

    /// <summary>Returns the instances that have yet to stop or to be demoted.</summary>
    public static IEnumerable<InstanceStatus> ToEnd(this AwaitedResources goal, GetStatusResponse status) =>
        from resource in status.Of(goal.Names)
        from instance in resource.Instances
        where goal.Nodes.Count == 0 || goal.Nodes.Contains(instance.Node)
        where goal.Target switch
        {
            ResourceTarget.Stopped => true,
            ResourceTarget.Demoted => instance.Promoted,
            ResourceTarget.AsDeclared =>
                !status.Maintenance && resource is { Deleted: true } or { Disabled: true, Managed: true },
            _ => false,
        }
        select instance;

    /// <summary>Returns the resources that have to serve; of a clone one instance is enough.</summary>
    public static IEnumerable<ResourceStatus> ToServe(this AwaitedResources goal, GetStatusResponse status) =>
        status.Of(goal.Names).Where(resource => goal.Target switch
        {
            ResourceTarget.Started => true,
            ResourceTarget.Restarted => !resource.Disabled || goal.Names.Contains(resource.Name),
            ResourceTarget.AsDeclared =>
                !status.Maintenance && resource is { Deleted: false, Disabled: false, Managed: true },
            _ => false,
        });

    /// <summary>Returns the resources that have yet to arrive. The first member stands for its group.</summary>
    public static IEnumerable<ResourceStatus> ToMove(this AwaitedResources goal, GetStatusResponse status) =>
        from name in goal.IsMove() ? goal.Names : []
        from first in status.Of([name]).Take(1)
        where !first.PlacesOf().Any(node => goal.Nodes.Contains(node) == (goal.Target == ResourceTarget.MovedTo))
        select first;

    /// <summary>Tells whether it is the goal of a move.</summary>
    public static bool IsMove(this AwaitedResources goal) =>
        goal.Target is ResourceTarget.MovedTo or ResourceTarget.MovedAway;

    /// <summary>Returns the moves or restarts that the goal waits for.</summary>
    public static IEnumerable<PendingRequest> Pending(this AwaitedResources goal, GetStatusResponse status) =>
        status.Pending.Where(request => request.Kind switch
        {
            PendingKind.Move => goal.IsMove() && goal.Names.Contains(request.About.Name),
            PendingKind.Restart => goal.Target == ResourceTarget.Restarted
                && status.Of(goal.Names).Any(one => request.About.Name == one.Name || request.About.Name == one.Group),
            _ => false,
        });

    /// <summary>Says why resources are not managed as wanted. More than their own switch decides that.</summary>
    public static IEnumerable<string> Mismanaged(this AwaitedResources goal, GetStatusResponse status) =>
        from resource in status.Of(goal.Names)
        where goal.Target == (resource.Managed ? ResourceTarget.Unmanaged : ResourceTarget.Managed)
        let holder = resource.Group.Length > 0 ? $"it or its group {resource.Group}" : "it"
        select resource.Managed ? $"{resource.Name} is still managed"
            : status.Maintenance ? $"{resource.Name} stays unmanaged: the cluster is in maintenance"
            : $"{resource.Name} stays unmanaged: {holder} is unmanaged or in maintenance";

    /// <summary>Says why a resource cannot be relied on yet; null if it can.</summary>
    public static string? WhyNotServing(ResourceStatus resource, GetStatusResponse status) => resource switch
    {
        { State: not RunState.Started } => StateOf(resource),
        { Managed: true, Verdict: { } verdict } when !verdict.Availability.Serves() =>
            $"{resource.Name} is {verdict.Availability.Word()}: {verdict.Reason}",
        _ when resource.AwaitsCheck() => $"the check of {resource.Name} has yet to pass",
        _ when IsOnProbation(resource, status) => $"{resource.Name} has only just started",
        _ => null,
    };

    /// <summary>Says how a resource stands, as "web is stopping on vapp1".</summary>
    public static string StateOf(ResourceStatus resource) => $"{resource.Name} is {Word(resource.State)}"
        + (resource.Nodes.Count > 0 ? $" on {string.Join(", ", resource.Nodes)}" : string.Empty);

    /// <summary>Says where a resource runs, or a clone is promoted.</summary>
    public static string PlaceOf(ResourceStatus resource) => resource.Cloned
        ? $"{resource.Name} is promoted on {string.Join(", ", resource.PlacesOf().DefaultIfEmpty("no node"))}"
        : StateOf(resource);

    /// <summary>Tells whether a resource has started so recently that it may have ended again.</summary>
    public static bool IsOnProbation(ResourceStatus resource, GetStatusResponse status) =>
        resource is { State: RunState.Started, Verdict: not null, Since: { } since }
        && (status.Time - since).ToTimeSpan().Duration()
            < (resource.Failures.Any(one => one.Operation != "probe") ? ProbationAfterFailures : Probation);

    private static string Word(RunState state) => state.ToString().ToLowerInvariant();
}
