using Microkernel.Api.Planning;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Api.Waiting;

/// <summary>Plans a supposed change, and finds what would keep it from its goal for certain.</summary>
internal sealed class GoalForecast(
    KernelContext kernel, ClusterTracker tracker, LocalStatus local, StatusBuilder status, PlanQuery plans,
    TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>So long probes are waited for if the answer depends on them.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns the plan, and the state of the store that it was made for.</summary>
    public async Task<(GetPlanResponse Plan, ClusterSnapshot Basis)> PlanAsync(
        GetPlanRequest request, CancellationToken ct)
    {
        if (request.Goal is null && !ImpliedGoals(request, new()).Any())
        {
            var snapshot = tracker.Current;
            return (plans.Read(snapshot, request), snapshot);
        }

        for (var began = time.GetTimestamp(); ; await Task.Delay(PollInterval, time, ct))
        {
            var view = await kernel.InvokeAsync(local.Read);
            var outlook =
                await kernel.OffloadAsync(() => new Outlook(status.Build(view), plans.Read(view.Snapshot, request)));
            var obstacles = new GoalObstacles(outlook);
            var goals = request.Goal is { } given
                ? [RequestedGoals.Of(given, view.Snapshot)]
                : ImpliedGoals(request, outlook.Status);
            var blocked = goals.Where(goal => obstacles.Of(goal).Count > 0 && !AvertsFencing(goal, outlook)).ToList();
            if (blocked.Count == 0 || outlook is { KnowsWhatRuns: true } or { Status.Quorate: false }
                || time.GetElapsedTime(began) > ProbeTimeout)
            {
                outlook.Plan.Obstacles.Add(blocked.Where(obstacles.AreFinal).SelectMany(obstacles.Of).Distinct());
                outlook.Plan.Obstacles.Add(outlook.Plan.Obstacles.Count > 0 ? Advice(request, view.Snapshot) : []);
                return (outlook.Plan, view.Snapshot);
            }
        }
    }

    private static IEnumerable<WaitRequest> ImpliedGoals(GetPlanRequest request, GetStatusResponse now) =>
    [
        .. request.Moves.Select(move => Goal.Of(move, now)),
        .. request.StandbyNodes.Select(node => Goal.Of(NodeTarget.Standby, node)),
        .. request.Objects.Where(one => one.Node is { Leave: true })
            .Select(node => Goal.Of(NodeTarget.Offline, node.Name())),
    ];

    private static IEnumerable<string> Advice(GetPlanRequest request, ClusterSnapshot snapshot) =>
        from move in request.Moves
        from tie in snapshot.OfKind(V1.Object.SpecOneofCase.Colocation).Select(one => one.Colocation)
        where tie is { WithRole: Role.Promoted, Score: >= Scores.Infinity } && tie.Resource == move.Resource
        select $"{move.Resource} follows the primary, so move that: mkctl move {tie.With} {move.Node}".TrimEnd();

    /// <summary>No node is fenced for the failed stop of a resource that is not wanted.</summary>
    private static bool AvertsFencing(WaitRequest goal, Outlook outlook) =>
        goal.Resources is { Target: ResourceTarget.Stopped, Nodes: [] } && outlook.Status.Of(goal.Resources.Names)
            .Any(one => one.State == RunState.Failed && one.Failures.Any(failure => failure.Operation == "stop"));
}
