using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>What an exit code of an OCF agent means for an action.</summary>
internal static class OcfOutcome
{
    public static ResourceResult Of(ResourceOperation operation, ToolResult result)
    {
        var (outcome, state) = result.TimedOut
            ? (Outcome.TimedOut, ResourceState.Unspecified)
            : operation.Action == ResourceAction.Monitor
                ? OfMonitor(result.ExitCode)
                : OfChange(operation.Action, result.ExitCode);
        var clear = result.ExitCode is OcfExitCode.Success or OcfExitCode.NotRunning or OcfExitCode.RunningPromoted;
        var reason = outcome is Outcome.Ok or Outcome.NotRunning && clear && !result.TimedOut ? "" : Reason(result);
        return new ResourceResult(outcome, state, reason)
        {
            ExitCode = result.ExitCode,
            Output = result.Output,
            WholeOutput = result.WholeOutput,
        };
    }

    /// <summary>Says why in one sentence: the agent's own words, before them what its exit code means.</summary>
    public static string Reason(ToolResult result) => result.Explain(
        result.TimedOut || result.Signal > 0 ? $"the agent {result.Ending}" : OcfExitCode.Meaning(result.ExitCode));

    private static (Outcome Outcome, ResourceState State) OfMonitor(int code) => code switch
    {
        OcfExitCode.Success or OcfExitCode.Degraded => (Outcome.Ok, ResourceState.Started),
        OcfExitCode.RunningPromoted or OcfExitCode.DegradedPromoted => (Outcome.Ok, ResourceState.Promoted),
        OcfExitCode.NotRunning => (Outcome.NotRunning, ResourceState.Stopped),
        OcfExitCode.FailedPromoted => (Outcome.Failed, ResourceState.Failed),
        // What is not installed cannot run.
        OcfExitCode.Installed => (Outcome.FailedHere, ResourceState.Stopped),
        _ when FailureOf(code) is var failure and not Outcome.Failed => (failure, ResourceState.Unspecified),
        _ => (Outcome.Failed, ResourceState.Failed),
    };

    private static (Outcome Outcome, ResourceState State) OfChange(ResourceAction action, int code)
    {
        // Degraded is well enough, as under Pacemaker, but what runs degraded is not stopped.
        if (code == OcfExitCode.Success || (code == OcfExitCode.Degraded && action != ResourceAction.Stop))
        {
            return (Outcome.Ok, StateAfter(action));
        }

        // Agents of some families answer a stop so when there was nothing to stop.
        if (code == OcfExitCode.NotRunning && action == ResourceAction.Stop)
        {
            return (Outcome.Ok, ResourceState.Stopped);
        }

        var state = action is ResourceAction.Notify or ResourceAction.Reload
            ? ResourceState.Unspecified
            : code switch
            {
                OcfExitCode.NotRunning => ResourceState.Stopped,
                // Done, and found in a role that the action does not lead to: it is demoted before it is stopped.
                OcfExitCode.RunningPromoted or OcfExitCode.DegradedPromoted => ResourceState.Promoted,
                _ => ResourceState.Failed,
            };
        return (FailureOf(code), state);
    }

    private static Outcome FailureOf(int code) => code switch
    {
        OcfExitCode.Arguments or OcfExitCode.Unimplemented or OcfExitCode.Permission or OcfExitCode.Installed =>
            Outcome.FailedHere,
        OcfExitCode.Configured => Outcome.FailedEverywhere,
        _ => Outcome.Failed,
    };

    private static ResourceState StateAfter(ResourceAction action) => action switch
    {
        ResourceAction.Start or ResourceAction.Demote or ResourceAction.MigrateFrom => ResourceState.Started,
        ResourceAction.Promote => ResourceState.Promoted,
        ResourceAction.Stop => ResourceState.Stopped,
        // After migrate_to the instance here is stopped next, whatever is left of it.
        _ => ResourceState.Unspecified,
    };
}
