using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;
using Microkernel.Model.Goals;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.Verdicts;

/// <summary>
/// Compares what is declared of a resource with what is observed and fresh. It is available only if enough instances
/// are seen to serve, so a state that nobody has thought of is not green (ADR 0050). Pure.
/// </summary>
/// <param name="status">The status, with the problems that were found.</param>
/// <param name="snapshot">The store.</param>
/// <param name="plan">The current plan; null where the planner fails.</param>
internal sealed class ResourceJudge(GetStatusResponse status, ClusterSnapshot snapshot, Plan? plan)
{
    /// <summary>Whether all that could be done has been done: what is missing then will not come by itself.</summary>
    private readonly bool _isAtRest = status.Transition is null && plan is not { Actions.Count: > 0 }
        && status.Nodes.All(node => node.State != NodeState.Joining) && !IsAboutToJoin(snapshot, status.Node);

    private readonly PlannedOutages _planned = new(status, snapshot, plan);

    private HashSet<string> BrokenOffMigrations => field ??=
    [
        .. from copy in snapshot.Resources.Notable
           where copy.Value is { State: Node.V1.RecordedState.Unspecified, MayHaveLeftFor.Length: > 0 }
           where snapshot.Members.GetValueOrDefault(copy.Key.Node)?.State == Node.V1.MemberState.Online
           select copy.Key.Resource,
    ];

    /// <param name="resource">The resource.</param>
    /// <param name="last">The verdict before: a lasting fault stays one while something else is acted on.</param>
    public Verdict Of(ResourceStatus resource, Verdict? last)
    {
        var (availability, reason) = Compare(resource);
        var isFault = availability is not (Availability.Available or Availability.Stopped);
        var hasLasted = last is { Transient: false } && last.Availability == availability
            && (!last.Planned || _planned.AwaitsOperator(resource));
        var isTransient = isFault && status.Quorate && !_isAtRest && resource.State != RunState.Unclean && !hasLasted;
        var isRequested = availability == Availability.Down
            && (_planned.Include(resource) || (last is { Planned: true } && _planned.IsUntroubled(resource)));
        isTransient |= isRequested && _planned.AwaitsFirstPrimary(resource);
        isTransient |= isFault && status.Quorate && resource.AwaitsCheck();
        return new Verdict
        {
            Availability = availability,
            Reason = reason,
            Transient = isTransient,
            Planned = isRequested && (isTransient || _planned.AwaitsOperator(resource)),
        };
    }

    /// <summary>Whether a node that has left is wanted back. Its core must be running.</summary>
    private static bool IsAboutToJoin(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { State: Node.V1.MemberState.Offline, Proof: null }
        && !GracefulLeave.IsWantedOf(snapshot, node);

    private (Availability, string) Compare(ResourceStatus resource)
    {
        var demand = plan?.Demands.GetValueOrDefault(resource.Name) ?? new Demand(1, resource.Promotable ? 1 : 0);
        if (resource.Instances.Count == 0 && WhyUnwanted(resource, demand) is { } unwanted)
        {
            return (Availability.Stopped, unwanted);
        }

        if (snapshot.DeclarationOf(resource.Name) is { } declared && snapshot.IsInMaintenance(declared))
        {
            return (Availability.Unknown, "it is in maintenance, and is not monitored");
        }

        var running = resource.Instances.Where(Serves).ToList();
        if (resource.Disabled || (demand.Instances == 0 && resource.State != RunState.Started))
        {
            return (running.Count > 0 ? Availability.Degraded : Availability.Unknown,
                $"it should be stopped, but {Describe(resource.Instances[0])}");
        }

        var promoted = running.Count(instance => instance is { Promoted: true, State: RunState.Started });
        if (running.Count == 0 || (demand.Promoted > 0 && promoted == 0))
        {
            return WithoutService(resource, demand, running.Count > 0);
        }

        var lack = running.Count < demand.Instances ? $"only {running.Count} of {demand.Instances} instances serve"
            : promoted < demand.Promoted ? $"only {promoted} of {demand.Promoted} instances are promoted"
            : null;
        var fault = resource.Instances.Except(running).Select(one => Doubt(one) ?? Describe(one)).FirstOrDefault()
            ?? (lack is null ? FaultOf(resource, demand, promoted) : Because(lack, demand.Obstacle));
        return fault is null ? (Availability.Available, "") : (Availability.Degraded, fault);
    }

    private string? WhyUnwanted(ResourceStatus resource, Demand demand) =>
        resource.Disabled ? "it is disabled"
        : demand.Instances == 0 ? demand.Obstacle
        : status.Quorate && snapshot.IsOptional(resource.Name) ? "it is optional"
        : null;

    private (Availability, string) WithoutService(ResourceStatus resource, Demand demand, bool hasReplica)
    {
        var doubt = resource.Instances
            .Where(one => one.State == RunState.Unclean || Runs(one) || IsUnknown(one))
            .Where(one => demand.Promoted == 0 || one.Promoted || one.Unconfirmed)
            .Select(Doubt).OfType<string>().FirstOrDefault()
            ?? (BrokenOffMigrations.Contains(resource.Name) ? "it has yet to be found after a failed migration" : null);
        if (doubt is not null || !status.Quorate)
        {
            return (Availability.Unknown, doubt ?? $"{status.Node} has no quorum, and cannot ask the other nodes");
        }

        if (resource.Instances.FirstOrDefault(one => !Passes(one) && (one.Promoted || !hasReplica)) is { } failing)
        {
            return (Availability.Down, Describe(failing));
        }

        var obstacle = demand.Obstacle.Length > 0 ? demand.Obstacle : resource.Reason;
        return (Availability.Down, hasReplica ? Because("no instance is promoted", obstacle)
            : resource.Instances is [var one, ..] ? Describe(one)
            : obstacle.Length > 0 ? obstacle : "it has yet to be started");
    }

    /// <summary>What is wrong with a resource that has all its instances.</summary>
    private string? FaultOf(ResourceStatus resource, Demand demand, int promoted)
    {
        if (resource is { Cloned: false, State: not RunState.Migrating, Instances.Count: > 1 })
        {
            return $"it is active on {string.Join(" and ", resource.Nodes)}";
        }

        if (snapshot.CloneOf(resource.Name)?.Promotable is { } roles && promoted > (roles.HasMax ? roles.Max : 1))
        {
            return $"{promoted} instances are promoted";
        }

        return resource.Nodes.Select(node => NodeAttributes.ProblemAt(snapshot, new(node, resource.Name)))
                .OfType<Problem>().FirstOrDefault()?.Message.TrimEnd('.')
            ?? (demand.NoSuccessor.Length > 0 && !resource.ElectsPrimary
                ? Because("no replica could be promoted", demand.NoSuccessor)
                : null);
    }

    private static bool Serves(InstanceStatus instance) =>
        Runs(instance) && Doubt(instance) is null && Passes(instance);

    private static bool Passes(InstanceStatus instance) => instance.Check is null or { State: CheckState.Passing };

    /// <summary>Whether an instance was running when it was last observed.</summary>
    public static bool Runs(InstanceStatus instance) =>
        instance.State is RunState.Started or RunState.Migrating or RunState.Promoting or RunState.Demoting;

    /// <summary>Whether a probe could not find out if an instance is active.</summary>
    public static bool IsUnknown(InstanceStatus instance) =>
        instance is { Unconfirmed: true, State: not RunState.Started };

    /// <summary>Why an observation is not fresh; null where it is.</summary>
    private static string? Doubt(InstanceStatus instance) => instance switch
    {
        { State: RunState.Unclean } => $"it ran on {instance.Node}, which is lost",
        { NotWatchedSince: not null } => $"it is not monitored on {instance.Node}",
        _ when IsUnknown(instance) => $"a probe on {instance.Node} could not find out whether it is active",
        { Unconfirmed: true } => $"it has yet to be probed on {instance.Node}",
        { Check.State: CheckState.Unspecified } =>
            Because($"its check has no result on {instance.Node}", instance.Check.Reason),
        _ => null,
    };

    private static string Describe(InstanceStatus instance) => instance switch
    {
        { State: RunState.Failed } => $"it has failed on {instance.Node}",
        { Check.State: CheckState.Starting } =>
            $"its check has yet to pass on {instance.Node}: {instance.Check.Reason}",
        { Check.State: CheckState.Failing } => $"its check fails on {instance.Node}: {instance.Check.Reason}",
        _ => $"it is {instance.State.ToString().ToLowerInvariant()} on {instance.Node}",
    };

    private static string Because(string fact, string cause) => cause.Length == 0 ? fact : $"{fact}, as {cause}";
}
