using Microkernel.Kernel.State;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Api.Waiting;

/// <summary>The one wait: commands, jobs and generated clients all end by its answer (ADR 0073).</summary>
internal sealed class GoalWaiter(
    Observations observations, ClusterTracker tracker, IQuorum quorum, StateWriter writer, TimeProvider time)
{
    private const int TimeoutSecondsDefault = 300, TimeoutSecondsMax = 3600;

    /// <summary>Agents report scores and attributes just after their actions, so an obstacle must last.</summary>
    private const int StuckChecks = 4;

    public async Task<WaitResponse> WaitAsync(WaitRequest request, CancellationToken ct)
    {
        var seconds = request.Timeout?.Seconds ?? TimeoutSecondsDefault;
        if (seconds is < 0 or > TimeoutSecondsMax)
        {
            throw CallErrors.Invalid("timeout", $"{seconds}s", "0s to 1h");
        }

        var began = time.GetTimestamp();
        var snapshot = NeedsBarrier(request) ? await writer.ReadBarrierAsync(ct) : tracker.Current;
        var goal = RequestedGoals.Of(request, snapshot);
        var now = await observations.CurrentAsync(Math.Max(goal.Revision, snapshot.ObjectsGuardRevision));
        for (var stuckChecks = 0; ; now = await observations.NextAsync(ct))
        {
            // What is waited for may be deleted meanwhile.
            var answer = new GoalJudge(RequestedGoals.Of(goal, now.Snapshot), now).Judge();
            stuckChecks = answer.Stuck ? stuckChecks + 1 : 0;
            answer.Stuck = stuckChecks == StuckChecks;
            var isLate = time.GetElapsedTime(began).TotalSeconds >= seconds && (stuckChecks == 0 || seconds == 0);
            if (answer.Reached || answer.Stuck || isLate)
            {
                return answer;
            }
        }
    }

    /// <summary>Returns the obstacles to a request about nodes that was just recorded.</summary>
    public async Task<List<string>> ObstaclesAsync(WaitRequest goal) => !goal.Nodes.Target.Empties()
        ? []
        : await observations.CurrentAsync(tracker.Current.Revision) switch
        {
            { Status.Quorate: false } => [],
            { Plan: null } => ["the cluster cannot plan with this configuration"],
            var now => new GoalObstacles(now.Outlook).Of(goal),
        };

    /// <summary>Without a revision, another node may have taken the change. A shutdown waits for no quorum.</summary>
    private bool NeedsBarrier(WaitRequest request) => !RequestedGoals.IsGeneral(request)
        || (request.Revision == 0 && quorum.HasQuorum && request.Nodes?.Target != NodeTarget.Offline);
}
