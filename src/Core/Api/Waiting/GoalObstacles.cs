using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Api.Waiting;

/// <summary>Finds what a goal lacks that no action of a plan brings about. The plan may be supposed. Pure.</summary>
internal sealed class GoalObstacles(Outlook outlook)
{
    private readonly GetStatusResponse _status = outlook.Status;

    /// <summary>Returns a sentence for each.</summary>
    public List<string> Of(WaitRequest goal) => [.. (goal switch
    {
        { Nodes: { } nodes } => Of(nodes),
        { Storage: { } storage } => Of(storage),
        _ => Of(goal.Resources),
    }).Distinct()];

    /// <summary>Whether a goal's obstacles stay until somebody acts.</summary>
    public bool AreFinal(WaitRequest goal) => goal switch
    {
        { Nodes: { } nodes } => outlook.KnowsWhatRuns && nodes.Postponed(_status) is null,
        { Resources.Target: ResourceTarget.Stopped or ResourceTarget.Demoted } => outlook.KnowsWhatRuns,
        { Resources.Target: ResourceTarget.Managed or ResourceTarget.Unmanaged } => _status.Quorate,
        _ => outlook.KnowsWhereToRun,
    };

    /// <summary>Returns what the agent said when a resource failed, a line for each node.</summary>
    public static IEnumerable<string> FailuresOf(ResourceStatus resource) =>
        resource.Failures.Select(failure => Describe(resource, failure));

    private IEnumerable<string> Of(AwaitedNodes goal) =>
        !goal.Target.Empties() ? []
        : goal.Postponed(_status) is { } why ? [why]
        : Staying(_status.Resources.SelectMany(one => one.Instances).Where(one => goal.Includes(one.Node)), "stop")
            .Concat(goal.UnlistedObstacles(_status));

    private IEnumerable<string> Of(AwaitedResources goal)
    {
        if (goal.IsMove())
        {
            return goal.Names.SelectMany(name => OfMove(goal, name));
        }

        return goal.Pending(_status).ToList() is [_, ..] restarts
            ? restarts.Select(restart => restart.Obstacle).Where(obstacle => obstacle.Length > 0)
            : Staying(goal.ToEnd(_status), goal.Target == ResourceTarget.Demoted ? "demote" : "stop")
                .Concat(Idle(goal.ToServe(_status))).Concat(goal.Mismanaged(_status));
    }

    private IEnumerable<string> Of(AwaitedStorage goal) => goal.Incomplete(_status).ToList() is [_, ..] late
        ? _status.Of(late).SelectMany(one => FailuresOf(one, goal)).Concat(
            from problem in _status.Problems
            where problem.Code is "MK-VOLUME-INCOMPLETE" or "MK-VOLUME-LOST" && late.Contains(problem.About.Name)
            select problem.Message)
        : Idle(_status.Of(goal.Users).Where(user => user.State != RunState.Started));

    private static IEnumerable<string> FailuresOf(ResourceStatus resource, AwaitedStorage goal) => resource.Failures
        .Where(failure => goal.Awaits(resource.Name, failure.Node)).Select(failure => Describe(resource, failure));

    private IEnumerable<string> Staying(IEnumerable<InstanceStatus> instances, string operation) =>
        from instance in instances
        let actions = outlook.ActionsOf(Outlook.ResourceOf(instance.Name)).Concat(outlook.ActionsOf(""))
        where !actions.Any(action =>
            action.Node == instance.Node && (action.Operation == operation || action.Operation is "stop" or "fence"))
        select outlook.WhyStays(instance.Name, instance.Node);

    private IEnumerable<string> Idle(IEnumerable<ResourceStatus> resources) =>
        resources.SelectMany(one => WhyIdle(one) is { } why ? FailuresOf(one).Prepend(why) : []);

    private string? WhyIdle(ResourceStatus resource) => resource switch
    {
        { State: RunState.Stopped } when outlook.ActionsOf(resource.Name).All(one => one.Operation != "start") =>
            outlook.WhyIdle(resource.Name),
        { State: RunState.Failed or RunState.Unclean } when !outlook.ActionsOf(resource.Name).Any() =>
            outlook.HeldUp(resource.Name) ?? ResourceTargets.StateOf(resource),
        { State: RunState.Started, Verdict: { Availability: Availability.Down, Transient: false } } =>
            ResourceTargets.WhyNotServing(resource, _status),
        _ => null,
    };

    private IEnumerable<string> OfMove(AwaitedResources goal, string name)
    {
        var members = _status.Of([name]).ToList();
        var obstacle = outlook.AgainstMove(name);
        if (obstacle is null && goal.ToMove(_status).FirstOrDefault(members.Contains) is { } late
            && !members.Exists(member => outlook.ActionsOf(member.Name).Any()))
        {
            obstacle = members.Select(member => outlook.HeldUp(member.Name)).OfType<string>().FirstOrDefault()
                ?? (late.Nodes.Count == 0
                    ? outlook.WhyIdle(late.Name)
                    : $"{ResourceTargets.PlaceOf(late)}, and nothing moves it: the request was cancelled or undone");
        }

        return obstacle is null ? [] : members.SelectMany(FailuresOf).Prepend(obstacle);
    }

    private static string Describe(ResourceStatus resource, ResourceFailure failure) =>
        $"{failure.Operation} of {resource.Name} failed on {failure.Node}: {failure.Reason}";
}
