using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Asks the cluster about the goal of a command, and turns its answers into output and exit codes.</summary>
/// <param name="session">The command's session.</param>
/// <param name="doing">What the command does, as "Moving web".</param>
/// <param name="goal">What it is to bring about.</param>
/// <param name="undo">The command that takes the request back.</param>
internal sealed class GoalTracker(CommandSession session, string doing, WaitRequest goal, string undo = "")
{
    /// <summary>The change is made: a warning is not worth a longer wait.</summary>
    private static readonly TimeSpan WarningTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Gets whether the user waits for the goal.</summary>
    public bool Waits { get; init; }

    /// <summary>Gets whether the user asks for it whatever is in the way.</summary>
    public bool Forces { get; init; }

    /// <summary>Gets whether the command has the option --force.</summary>
    public bool OffersForce { get; init; } = true;

    private TimeProvider Time => session.Terminal.Time;

    private string TakeBack => undo.Length > 0 ? $" To take the request back: {undo}" : string.Empty;

    /// <summary>Refuses a change that the cluster would only keep pending.</summary>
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

        var force = OffersForce ? " With --force the request is taken, and is pending until it can be fulfilled." : "";
        // The last one names the risks that --force would accept, if there are any.
        throw new CommandFailure(
            ExitCodes.Refused, $"{doing} is not possible now; nothing was changed.",
            $"Fix what is named above and repeat.{force}",
            [.. WarningLines.Few(obstacles.SkipLast(1)), obstacles[^1]]);
    }

    /// <summary>After the change: waits for the goal, or warns of obstacles and returns null.</summary>
    /// <param name="revision">The revision of the change.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="obstacles">The obstacles to the goal, if the change's answer has them.</param>
    /// <exception cref="CommandFailure">The wait met an obstacle, or took too long.</exception>
    public async Task<WaitResponse?> FinishAsync(
        long revision, CancellationToken cancellation, IEnumerable<string>? obstacles = null)
    {
        var calls = new WaitCalls(session, new WaitRequest(goal) { Revision = revision });
        if (!Waits)
        {
            obstacles ??= await calls.ObstaclesAsync(WarningTimeout, cancellation);
            WarningLines.Warn(session, obstacles.Select(obstacle => $"not possible yet: {obstacle}"));
            return null;
        }

        try
        {
            return Conclude(await WaitAsync(calls, cancellation));
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Stopped waiting, but the cluster continues.{TakeBack}");
            throw;
        }
    }

    private async Task<IReadOnlyList<string>> ObstaclesAsync(GetPlanRequest supposed, CancellationToken cancellation)
    {
        try
        {
            return (await PlanView.AskAsync(session, new(supposed) { Goal = goal }, cancellation)).Obstacles;
        }
        catch (CommandFailure e) when (e.ExitCode is not (ExitCodes.Unreachable or ExitCodes.Timeout))
        {
            // The call itself says better what is wrong with it.
            return [];
        }
    }

    private async Task<WaitResponse> WaitAsync(WaitCalls calls, CancellationToken cancellation)
    {
        using var progress = new Progress(session, doing);
        var (begun, last) = (Time.GetTimestamp(), new WaitResponse { Missing = "no server answers" });
        do
        {
            var answer = await calls.NextAsync(cancellation);
            last = answer ?? last;
            begun = answer is { Unlimited: true } && session.GivenTimeout is null ? Time.GetTimestamp() : begun;
            progress.Show(last.Activity.Length > 0 ? last.Activity : last.Missing, last.Done, last.Total);
        }
        while (last is { Reached: false, Stuck: false, Risk: "" }
            && Time.GetElapsedTime(begun) < WaitOption.TimeoutOf(session));

        return last;
    }

    private WaitResponse Conclude(WaitResponse last)
    {
        var obstacles = WarningLines.Few(last.Obstacles);
        switch (last)
        {
            case { Reached: true }:
                return last;
            case { InTargetState: true } when Forces:
                WarningLines.Warn(session, obstacles.DefaultIfEmpty(last.Missing));
                return last;
            case { InTargetState: true, Stuck: true } or { Risk.Length: > 0 }:
                var harm = string.Join("; ", obstacles.DefaultIfEmpty(last.Missing));
                throw new CommandFailure(
                    ExitCodes.Failed, $"{doing} has ended, but {harm}.", $"See 'mkctl status'.{TakeBack}");
            case { Stuck: true }:
                throw new CommandFailure(
                    ExitCodes.Failed, $"{doing} cannot be completed.",
                    $"Fix what is named above; what is pending continues then.{TakeBack}", obstacles);
            default:
                throw WaitOption.TooLong(doing, WaitOption.TimeoutOf(session), last.Missing, obstacles);
        }
    }
}
