using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.Node.V1;
using Microkernel.V1;
using GoalCase = Microkernel.V1.WaitRequest.GoalOneofCase;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Operations;

/// <summary>Answers "is it possible?" and "is it done?" from the plan and the status of one snapshot.</summary>
internal sealed class GoalQueries(
    KernelContext kernel, LocalStatus local, StatusBuilder status, PlanQuery plans, StateWriter writer,
    TimeProvider time)
{
    private const int TimeoutSecondsDefault = 300, TimeoutSecondsMax = 3600;

    /// <summary>Agents report scores and attributes just after their actions, so an obstacle must last.</summary>
    private const int StuckChecks = 4;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns the plan, with the obstacles to what the request supposes.</summary>
    public async Task<GetPlanResponse> PlanAsync(GetPlanRequest request)
    {
        var leaving = request.Objects.Where(one => one.Node is { Leave: true }).ToList();
        if (request.Moves.Count + request.StandbyNodes.Count + leaving.Count == 0)
        {
            return plans.Read(request);
        }

        var outlook = await ReadAsync(request);
        Goal[] goals =
        [
            .. request.Moves.Select(move => new MoveGoal(move, outlook.Status) { Undo = "" }),
            .. request.StandbyNodes.Select(node => GoalOf(NodeTarget.Standby, node)),
            .. leaving.Select(node => GoalOf(NodeTarget.Down, node.Name())),
        ];
        outlook.Plan.Obstacles.Add(
            goals.Where(goal => goal.IsDecided(outlook)).SelectMany(goal => goal.Obstacles(outlook)).Distinct());
        return outlook.Plan;
    }

    /// <summary>Returns the obstacles to a request that was just recorded; a null node means all.</summary>
    public async Task<List<string>> ObstaclesAsync(NodeTarget target, string? node)
    {
        try
        {
            return target.Empties && await ReadAsync(new()) is { Status.Quorate: true } outlook
                ? [.. GoalOf(target, node).Obstacles(outlook).Distinct()]
                : [];
        }
        catch (RpcException e)
        {
            // The request stands although the planner fails.
            return [e.Status.Detail];
        }
    }

    public async Task<WaitResponse> WaitAsync(WaitRequest request, CancellationToken ct)
    {
        var seconds = request.Timeout?.Seconds ?? TimeoutSecondsDefault;
        if (seconds is < 0 or > TimeoutSecondsMax)
        {
            throw CallErrors.Invalid("timeout", $"{seconds}s", "0s to 1h");
        }

        var began = time.GetTimestamp();
        var snapshot = await writer.ReadBarrierAsync(ct);
        var goal = await GoalOfAsync(request, snapshot);
        var ran = await RanBeforeAsync(request, snapshot);
        var needed = NeededFor(request, snapshot);
        var stuckChecks = 0;
        while (true)
        {
            var checkBegan = time.GetTimestamp();
            var outlook = await ReadAsync(new());
            var outage = Outages.Among(ran, outlook).Select(one => Outages.Describe(one, outlook)).FirstOrDefault();
            var unreached = goal.Missing(outlook.Status) ?? goal.Risk(outlook.Status)
                ?? (request.Replicated ? outlook.Status.MissingCopy(needed) : null)
                ?? NextAction(request, goal, outlook);
            if ((unreached ?? outage) is not { } missing)
            {
                return outlook.Status.Quorate || request.GoalCase == GoalCase.Offline
                    ? new WaitResponse { Reached = true }
                    : throw CallErrors.Unavailable("this node has lost its quorum");
            }

            var obstacles = unreached is null
                ? Outages.Lasting(ran, outlook).ConvertAll(one => Outages.Describe(one, outlook))
                : [.. goal.Obstacles(outlook).Distinct()];
            var isDecided = unreached is null
                ? Outages.IsDecided(ran, outlook)
                : goal.IsDecided(outlook) && !AwaitsVolume(needed, outlook.Status);
            stuckChecks = obstacles.Count > 0 && isDecided ? stuckChecks + 1 : 0;
            var isStuck = stuckChecks == StuckChecks;
            if (isStuck || time.GetElapsedTime(began).TotalSeconds >= seconds)
            {
                return new WaitResponse { Stuck = isStuck, Missing = missing, Obstacles = { obstacles } };
            }

            // Planning a large cluster takes time, and the leader needs the processor for its own plans.
            await Task.Delay(CheckInterval + time.GetElapsedTime(checkBegan), time, ct);
        }
    }

    private static Goal GoalOf(NodeTarget target, string? node) =>
        target.GoalOf(doing: "", name => node is null || name == node, undo: "");

    /// <summary>A resource that runs may have yet to restart with its new definition.</summary>
    private static string? NextAction(WaitRequest request, Goal goal, Outlook outlook)
    {
        var affected = request.HasStarted ? goal.Affected(outlook).ToHashSet() : [];
        return outlook.Plan.Actions.Where(action => affected.Contains(action.Resource))
            .Select(action => $"{action.Operation} of {action.Resource} on {action.Node} is due").FirstOrDefault();
    }

    /// <summary>The plan has no start for what needs a volume until that volume has been filled.</summary>
    private static bool AwaitsVolume(List<string> needed, GetStatusResponse now) =>
        now.Of(needed).Any(now.IsFilling) && now.Of(needed).All(one => one is { Disabled: false, Failures: [] });

    /// <summary>Returns the resources that are to start, and all that they depend on.</summary>
    private static List<string> NeededFor(WaitRequest request, ClusterSnapshot snapshot)
    {
        List<string> needed = request.HasStarted ? [.. RequestedNames.MembersOf(snapshot, request.Started)] : [];
        for (var index = 0; index < needed.Count; index++)
        {
            needed.AddRange([.. snapshot.DependenciesOf(needed[index]).Except(needed)]);
        }

        return needed;
    }

    /// <summary>The members of a deleted group are no longer known, so every deleted resource counts for it.</summary>
    private static EndGoal DeletionOf(string name, ClusterSnapshot snapshot)
    {
        if ((snapshot.Find(Kind.Resource, name) ?? snapshot.Find(Kind.Group, name)) is { } declared)
        {
            throw CallErrors.Precondition($"{declared.Title()} is still declared: delete it first");
        }

        var isResource = snapshot.FindPlanned(Kind.Resource, name) is not null;
        return new EndGoal(doing: "", (one, _) => one.Deleted && (!isResource || one.Name == name)) { Undo = "" };
    }

    /// <summary>Returns what runs now, and what has been stopped since a node was asked to empty.</summary>
    private async Task<HashSet<string>> RanBeforeAsync(WaitRequest request, ClusterSnapshot snapshot)
    {
        var isLeave = request.GoalCase == GoalCase.Offline;
        if (isLeave && snapshot.OfKind(Kind.Cluster).Any(one => one.Cluster.ShutdownLock))
        {
            return [];
        }

        var asked = snapshot.Find(Kind.Node, isLeave ? request.Offline : request.Standby)?.Metadata.Revision;
        var view = await kernel.InvokeAsync(local.Read);
        var stopped = view.Snapshot.Resources
            .Where(pair => pair.Value is { State: RecordedState.Stopped, StartSequence: > 0 } record
                && record.LookedRevision >= asked)
            .Select(pair => Outlook.ResourceOf(pair.Key.Resource));
        return await kernel.OffloadAsync(() => Outages.Running(status.Build(view)).Concat(stopped).ToHashSet());
    }

    private async Task<Goal> GoalOfAsync(WaitRequest request, ClusterSnapshot snapshot)
    {
        switch (request.GoalCase)
        {
            case GoalCase.Started:
                RequestedNames.MembersOf(snapshot, request.Started);
                return new RunGoal(doing: "", [request.Started]) { Undo = "" };
            case GoalCase.Stopped:
                var members = RequestedNames.MembersOf(snapshot, request.Stopped);
                return new EndGoal(doing: "", (one, _) => members.Contains(one.Name)) { Undo = "" };
            case GoalCase.Deleted when request.Deleted.Length > 0:
                return DeletionOf(request.Deleted, snapshot);
            case GoalCase.Moved:
                RequestedNames.MembersOf(snapshot, request.Moved.Resource);
                RequestedNames.NodeOf(snapshot, request.Moved.Node);
                return new MoveGoal(request.Moved, await status.BuildAsync()) { Undo = "" };
            case GoalCase.Standby:
                return GoalOf(NodeTarget.Standby, RequestedNames.NodeOf(snapshot, request.Standby).Name());
            case GoalCase.Offline:
                return GoalOf(NodeTarget.Down, RequestedNames.NodeOf(snapshot, request.Offline).Name());
            case GoalCase.Online:
                return GoalOf(NodeTarget.Up, RequestedNames.NodeOf(snapshot, request.Online).Name());
            default:
                throw CallErrors.Invalid(
                    "goal: none: expected started, stopped, deleted, moved, standby, offline or online");
        }
    }

    private async Task<Outlook> ReadAsync(GetPlanRequest supposed)
    {
        var view = await kernel.InvokeAsync(local.Read);
        return await kernel.OffloadAsync(() => new Outlook(status.Build(view), plans.Read(view.Snapshot, supposed)));
    }
}
