using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// Keeps a failed stop failed until the host shows that what ran is gone (ADR 0070). Many agents delete their pid file
/// and then fail, so that their next stop succeeds and their monitor reports "not running".
/// </summary>
/// <remarks>
/// A stop that fails with the state <see cref="ResourceState.Stopped"/> has failed although its agent now finds
/// nothing. With evidence it counts as a success.
/// </remarks>
public static class StopEvidence
{
    /// <summary>Carries out an action, and corrects a result that says "stopped" without evidence.</summary>
    public static async Task<ResourceResult> RunAsync(
        ResourceOperation operation, IFootprint footprint, Func<Task<ResourceResult>> act)
    {
        var begins = operation.Action is ResourceAction.Start or ResourceAction.MigrateFrom;
        var isConfirmedStopped = operation.Meta.GetValueOrDefault("is-claimed") == "false"
            && footprint.History.Stop != StopProgress.None;
        if (begins || isConfirmedStopped)
        {
            footprint.Forget();
        }

        var result = await (operation.Action switch
        {
            ResourceAction.Stop => StopAsync(footprint, act),
            ResourceAction.Monitor => MonitorAsync(footprint, act),
            _ => act(),
        });
        if (begins && result.Outcome == Outcome.Ok)
        {
            footprint.History = new(Sighting.Started, StopProgress.None);
        }

        return result;
    }

    private static async Task<ResourceResult> StopAsync(IFootprint footprint, Func<Task<ResourceResult>> act)
    {
        var history = footprint.History;
        // What a failed stop has left behind is no trace of the run, so only the first stop can add one.
        if (await IsFoundAsync(footprint) && history.Stop == StopProgress.None)
        {
            history = history with { Sighting = Sighting.Traced };
        }

        var failed = history with { Stop = StopProgress.Failed };
        footprint.History = history == failed ? failed : history with { Stop = StopProgress.Unfinished };
        ResourceResult result;
        try
        {
            result = await act();
        }
        catch
        {
            footprint.History = failed;
            throw;
        }

        var hasSucceeded = result.Outcome is Outcome.Ok or Outcome.NotRunning;
        var saysStopped = hasSucceeded || result is { Outcome: Outcome.Failed, State: ResourceState.Stopped };
        if (!hasSucceeded)
        {
            footprint.History = history = failed;
        }

        if (!saysStopped)
        {
            return result;
        }

        if (await DoubtAsync(footprint, history) is not { } doubt)
        {
            footprint.Forget();
            return hasSucceeded ? result : result with { Outcome = Outcome.Ok };
        }

        footprint.History = failed;
        var said = hasSucceeded ? "its agent reports it stopped after a stop that did not succeed" : result.Reason;
        return result with
        {
            Outcome = Outcome.Failed,
            State = footprint.IsPresent() ? ResourceState.Started : ResourceState.Failed,
            Reason = $"{said}; {doubt}",
            IsDoubted = true,
        };
    }

    /// <summary>"Not running" with the state "failed" makes the core stop the resource before it releases it.</summary>
    private static async Task<ResourceResult> MonitorAsync(IFootprint footprint, Func<Task<ResourceResult>> act)
    {
        var history = footprint.History;
        // The daemon may end right after the agent has looked.
        var wasPresent = footprint.IsPresent();
        var result = await act();
        if (result.State is ResourceState.Started or ResourceState.Promoted)
        {
            // What has ended while the resource runs on was not what runs. Most that leave no trace never do.
            var isTraced = wasPresent || footprint.IsPresent()
                || (history.Sighting != Sighting.Traceless && await IsFoundAsync(footprint));
            footprint.History = history with { Sighting = isTraced ? Sighting.Traced : Sighting.Traceless };
        }
        else if (result.Outcome == Outcome.NotRunning && history == new RunHistory(Sighting.Started, StopProgress.None))
        {
            footprint.History = default;
        }

        return result.Outcome == Outcome.NotRunning && await DoubtAsync(footprint, history) is { } doubt
            ? result with { State = ResourceState.Failed, Reason = doubt }
            : result;
    }

    /// <summary>Why an agent that reports the resource as stopped is not believed; null if it is.</summary>
    private static async Task<string?> DoubtAsync(IFootprint footprint, RunHistory history)
    {
        try
        {
            return history switch
            {
                { Stop: StopProgress.None } => null,
                _ when await footprint.FindAsync() is { } left => $"{left} is still there",
                { Stop: StopProgress.Failed, Sighting: Sighting.Started or Sighting.Traceless } =>
                    "no process, address or mount of it is known, so the host cannot show that it is gone",
                _ => null,
            };
        }
        catch (TimeoutException)
        {
            return "the host's processes could not be read in time";
        }
    }

    private static async Task<bool> IsFoundAsync(IFootprint footprint)
    {
        try
        {
            return await footprint.FindAsync() is not null;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}
