using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Holds back a primary of PAF that was replaced after its crash. The agent fails every action on it, including the
/// stop, which would cost the host although no server runs there.
/// </summary>
internal static class CrashedPrimary
{
    /// <summary>pgsqlms says this only after it has found that nothing listens, and that no postmaster runs.</summary>
    private const string Finding = "controldata indicates a running primary instance";

    public static ResourceResult Judge(string type, ResourceOperation operation, ResourceResult result)
    {
        if (type != "pgsqlms" || result.Outcome is Outcome.Ok or Outcome.TimedOut
            || !(result.Reason + result.Output).Contains(Finding, StringComparison.Ordinal))
        {
            return result;
        }

        // Until it is replaced, the agent recovers it in place when its monitor has failed.
        var isReplaced = operation.Nodes.Any(one => one.Name != operation.Node && one.State == ResourceState.Promoted);
        var stopped = result with { State = ResourceState.Stopped, Reason = "" };
        return operation.Action switch
        {
            ResourceAction.Monitor when isReplaced => stopped with { Outcome = Outcome.NotRunning },
            ResourceAction.Stop => stopped with { Outcome = Outcome.Ok },
            ResourceAction.Start => stopped with
            {
                Outcome = Outcome.FailedHere,
                Reason = "its data is that of a crashed primary. Once another host is promoted, copy the data from "
                    + $"there, and run 'mkctl cleanup {operation.Resource}'",
            },
            _ => result,
        };
    }
}
