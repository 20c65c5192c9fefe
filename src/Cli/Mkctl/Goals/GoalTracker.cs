using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>
/// Tracks the goal of a command: refuses beforehand what cannot happen, and afterwards waits until the goal is reached
/// or known to fail, or warns of what has to wait.
/// </summary>
internal sealed class GoalTracker(CommandSession session, Goal goal)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// So long probes are waited for before a change whose fate depends on them; after that it is taken with a warning.
    /// </summary>
    private static readonly TimeSpan ProbePatience = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Plan and status are read one after the other: an obstacle counts when so many looks in a row have seen it.
    /// </summary>
    private const int ObstacleLooks = 4;

    /// <summary>How long a service may stay down while agents have yet to report where it can run.</summary>
    private static readonly TimeSpan ScorePatience = TimeSpan.FromMinutes(1);

    private HashSet<string> _ranBefore = [];
    private List<string> _activeBefore = [];
    private List<ResourceFailure> _failedBefore = [];

    /// <summary>Gets whether the user waits for the goal.</summary>
    public bool Waits { get; init; }

    /// <summary>Gets whether the user asks for it whatever is in the way.</summary>
    public bool Forces { get; init; }

    /// <summary>Gets or sets whether it is worth a warning that other resources can run nowhere afterwards.</summary>
    public bool WarnsOfOthers { get; set; } = true;

    private TimeProvider Time => session.Terminal.Time;

    /// <summary>Notes what runs before the change, so that the wait fails if any of it stays down.</summary>
    public void Remember(GetStatusResponse before)
    {
        _ranBefore = [.. Outages.Running(before)];
        _activeBefore = [.. before.Resources.Where(one => one.Nodes.Count > 0).Select(one => one.Name)];
        _failedBefore = [.. before.Resources.SelectMany(resource => resource.Failures)];
    }

    /// <summary>Reads the status for <see cref="Remember"/>, unless a check has done so.</summary>
    public async Task RememberAsync(CancellationToken cancellation)
    {
        if (Waits && !Forces && _ranBefore.Count == 0)
        {
            Remember(await session.ReadStatusAsync("Asking for the status", cancellation));
        }
    }

    /// <summary>Has the change planned, and refuses it if it would not reach the goal.</summary>
    /// <param name="supposed">The change.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="withLaterSteps">The change with what a script may do next; if that reaches the goal, it is not
    /// refused.</param>
    /// <exception cref="CommandFailure">It is refused, or no server answers.</exception>
    public async Task CheckAsync(
        GetPlanRequest supposed, CancellationToken cancellation, GetPlanRequest? withLaterSteps = null)
    {
        if (Forces || await ObstaclesAsync(supposed, cancellation) is not { Count: > 0 } obstacles
            || (!Waits && withLaterSteps is not null && await ObstaclesAsync(withLaterSteps, cancellation) is []))
        {
            return;
        }

        throw new CommandFailure(
            ExitCodes.Refused, $"{goal.Doing} is not possible now; nothing was changed.",
            "Fix what is named above and repeat. With --force the request is taken, and is pending until it can be fulfilled.",
            obstacles);
    }

    /// <summary>
    /// After the change: waits for the goal and returns the status then, or warns of obstacles and returns null.
    /// </summary>
    /// <exception cref="CommandFailure">The wait met an obstacle, or took too long.</exception>
    public async Task<GetStatusResponse?> FinishAsync(CancellationToken cancellation)
    {
        if (!Waits)
        {
            await Outlooks.WarnAsync(
                session,
                outlook => goal.Obstacles(outlook).Select(obstacle => $"not possible yet: {obstacle}")
                    .ToList() is [_, ..] own ? own : Others(outlook),
                cancellation);
            return null;
        }

        try
        {
            var outlook = await WaitAsync(cancellation);
            var risk = goal.Risk(outlook.Status) ?? NotBack(outlook) ?? await OutageAsync(outlook, cancellation);
            if (risk is not null && !Forces)
            {
                throw new CommandFailure(
                    ExitCodes.Failed, $"{goal.Doing} has ended, but {risk}.", $"See 'mkctl status'.{TakeBack}");
            }

            Outlooks.Warn(session, Others(outlook).Prepend(risk).OfType<string>());
            return outlook.Status;
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Stopped waiting, but the cluster continues.{TakeBack}");
            throw;
        }
    }

    private string TakeBack => goal.Undo.Length > 0 ? $" To take the request back: {goal.Undo}" : string.Empty;

    /// <summary>Names a resource that ran before, and is down because its start has failed since.</summary>
    private string? NotBack(Outlook outlook) => (
        from resource in outlook.Status.Resources
        where _activeBefore.Contains(resource.Name) && !resource.Disabled
            && resource.Instances.All(instance => instance.State != RunState.Started)
        from failure in resource.Failures
        where failure.Operation == "start" && !_failedBefore.Contains(failure)
        select $"{resource.Name} did not come back: its start failed on {failure.Node}: {failure.Reason}")
        .FirstOrDefault();

    /// <summary>Describes the services that ran before and stay down; null if there are none.</summary>
    private async Task<string?> OutageAsync(Outlook outlook, CancellationToken cancellation)
    {
        var down = Outages.Lasting(_ranBefore, outlook).Select(resource => resource.Name).ToHashSet();
        if (down.Count == 0 || !WarnsOfOthers || (goal.IsLeave && await HasShutdownLockAsync(cancellation)))
        {
            return null;
        }

        var (begun, stuckLooks) = (Time.GetTimestamp(), 0);
        while (Outages.Among(down, outlook) is [_, ..] still)
        {
            var waited = Time.GetElapsedTime(begun);
            var isStuck = Outages.IsDecided(down, outlook)
                || (waited > ScorePatience && Outages.Lasting(down, outlook).Count > 0);
            stuckLooks = isStuck ? stuckLooks + 1 : 0;
            if (stuckLooks == ObstacleLooks || waited > WaitOption.TimeoutOf(session))
            {
                return string.Join("; ", Outlooks.Few(still.Select(resource => Outages.Describe(resource, outlook))));
            }

            await Task.Delay(LookInterval, Time, cancellation);
            outlook = await Outlooks.TryReadAsync(session, cancellation) ?? outlook;
        }

        return null;
    }

    private async Task<bool> HasShutdownLockAsync(CancellationToken cancellation) =>
        (await DeclaredObjects.ListAsync(session, "Cluster", cancellation)).Any(one => one.Cluster.ShutdownLock);

    private IEnumerable<string> Others(Outlook outlook) =>
        WarnsOfOthers && outlook.Status.Quorate ? Outlooks.Nowhere(outlook, _activeBefore) : [];

    /// <summary>Returns what keeps a supposed change from the goal for certain.</summary>
    private async Task<List<string>> ObstaclesAsync(GetPlanRequest supposed, CancellationToken cancellation)
    {
        var begun = Time.GetTimestamp();
        while (await Progress.ShowAsync(session, "Planning", Outlooks.ReadAsync(session, supposed, cancellation))
            is { Status.Quorate: true } outlook)
        {
            Remember(outlook.Status);
            if (goal.HelpsAnyway(outlook.Status))
            {
                break;
            }

            var obstacles = Outlooks.Few(goal.Obstacles(outlook));
            // Also one that is certain is looked at twice: an action may have ended between the plan and the status.
            if (obstacles.Count == 0 || (outlook.KnowsWhatRuns && !goal.IsDecided(outlook))
                || Time.GetElapsedTime(begun) > ProbePatience)
            {
                return goal.IsDecided(outlook) ? obstacles : [];
            }

            await Task.Delay(LookInterval, Time, cancellation);
            if (goal.IsDecided(outlook) && await Outlooks.ReadAsync(session, supposed, cancellation) is { } again
                && goal.IsDecided(again))
            {
                return Outlooks.Few(goal.Obstacles(again));
            }
        }

        return [];
    }

    private async Task<Outlook> WaitAsync(CancellationToken cancellation)
    {
        var (begun, patience) = (Time.GetTimestamp(), WaitOption.TimeoutOf(session));
        using var progress = new Progress(session, goal.Doing);
        var (affected, last, obstacles, stuckLooks) = ((HashSet<string>?)null, (Outlook?)null, new List<string>(), 0);
        do
        {
            var looked = Time.GetTimestamp();
            if (await Outlooks.TryReadAsync(session, cancellation) is { } outlook)
            {
                affected ??= [.. goal.Affected(outlook)];
                var next = outlook.Plan.Actions.FirstOrDefault(action => affected.Contains(action.Resource));
                var (status, missing) = (outlook.Status, goal.Missing(outlook.Status));
                if (missing is null && (goal.AwaitsOthers ? next is null : status.Transition is null))
                {
                    return outlook;
                }

                if (goal.Postponed(status) is not null)
                {
                    // Nothing is planned yet. A resync takes hours, which count only against the user's own limit.
                    (affected, begun) = (null, session.GivenTimeout is null ? looked : begun);
                }

                var migrations = Migrations.UnderWay(status);
                if (migrations is not null && session.GivenTimeout is null)
                {
                    begun = looked;
                }

                (last, obstacles) = (outlook, missing is null ? [] : Outlooks.Few(goal.Obstacles(outlook)));
                // An operator who forces it knows of an obstacle, and wants the rest done: a host that shuts down, for
                // one.
                stuckLooks = obstacles.Count > 0 && goal.IsDecided(outlook) && !(Forces && next is not null)
                    ? stuckLooks + 1
                    : 0;
                if (stuckLooks == ObstacleLooks)
                {
                    throw new CommandFailure(
                        ExitCodes.Failed, $"{goal.Doing} cannot be completed.",
                        $"Fix what is named above; what is pending continues then.{TakeBack}", obstacles);
                }

                progress.Show(
                    next is null
                        ? missing ?? "other resources move"
                        : migrations ?? $"{next.Operation} {next.Resource} on {next.Node}",
                    status.Transition?.Done ?? 0, status.Transition?.Total ?? 0);
            }
            else if (await WaitOption.TryStatusAsync(session, cancellation) is { Transition: null } alone
                && goal.Missing(alone) is null)
            {
                // A host that shuts down must not wait for a plan that its core cannot make.
                return new Outlook(alone, new GetPlanResponse());
            }

            // The plan of a large cluster takes its time, and the leader needs the processor for its own.
            await Task.Delay(LookInterval + Time.GetElapsedTime(looked), Time, cancellation);
        }
        while (Time.GetElapsedTime(begun) < patience);

        return (last is null ? "no server answers" : goal.Missing(last.Status)) is { } still
            ? throw WaitOption.TooLong(goal.Doing, patience, still, obstacles)
            : last!;
    }
}
