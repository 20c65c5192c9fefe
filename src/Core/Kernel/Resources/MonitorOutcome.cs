using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>Interprets the result of a recurring monitor. Pure.</summary>
internal static class MonitorOutcome
{
    /// <summary>
    /// Whether a record is one that monitors check: at rest, and not waiting for the leader to act on a failure.
    /// </summary>
    public static bool IsWatched(ResourceRecord record) =>
        // What was moved away alive is no longer here, and that is no failure.
        record is { Pending: PendingOrder.Unspecified, MigratedTo: "", ExpectedFrom: "" } and
            ({ State: RecordedState.Started or RecordedState.Stopped }
                or { State: RecordedState.Failed, UnmanagedFinding.Length: > 0 });

    /// <summary>
    /// The record after a monitor was answered, or was not: that says nothing of the resource, but nobody watches it.
    /// </summary>
    public static ResourceRecord Watched(ResourceRecord before, bool answered, DateTimeOffset now)
    {
        if (answered == before.NotWatchedSince is null)
        {
            return before;
        }

        var next = before.Clone();
        next.NotWatchedSince = answered ? null : now.ToTimestamp();
        return next;
    }

    /// <summary>
    /// The record after a monitor, which is the same one where all is as recorded; and what it newly found wrong.
    /// </summary>
    /// <remarks>
    /// Agents report "not running" when a pid file is gone or a main process has left its workers behind. So what is
    /// gone is stopped like any other failure, as in Pacemaker. What is not managed may have been stopped by hand: it
    /// is probed instead, and nothing counts. So is what should not be here at all, and what is gone after a demotion:
    /// some agents, as pgsql, demote by a stop.
    /// </remarks>
    public static (ResourceRecord Record, OperationFailure? Failure) Apply(
        ResourceRecord before, ResourceDefinition definition, ExecuteResponse response, ActionContext context)
    {
        if (before.JustDemoted)
        {
            before = new ResourceRecord(before) { JustDemoted = false };
            if (response.Outcome == Outcome.NotRunning)
            {
                return (ResourceOutcome.NotKnown(before), null);
            }
        }
        var isPromoted = response.State == ResourceState.Promoted;
        var (state, promoted) = (before.State, response.Outcome) switch
        {
            (RecordedState.Stopped, Outcome.NotRunning) => (RecordedState.Stopped, false),
            (RecordedState.Stopped, _) => (RecordedState.Unspecified, false),
            (_, Outcome.Ok) =>
                (RecordedState.Started, definition.Cloned?.Promotable is null ? before.Promoted : isPromoted),
            (_, Outcome.NotRunning) => (context.IsManaged ? RecordedState.Failed : RecordedState.Unspecified, false),
            _ => (RecordedState.Failed, before.Promoted),
        };
        if ((state, promoted) == (before.State, before.Promoted))
        {
            return (before, null);
        }

        var next = before.Clone();
        (next.State, next.Promoted, next.Since) = (state, promoted, context.Now.ToTimestamp());
        if (!context.IsManaged)
        {
            next.Kept = Claims.Kept(before, next, context.BootId);
        }
        if (before.State == RecordedState.Stopped)
        {
            return (next, null);
        }

        next.UnmanagedFinding = "";
        if (response.Outcome == Outcome.Ok && (!context.IsManaged || before.State == RecordedState.Failed))
        {
            return (next, null);
        }

        var failure = FailureCounts.Describe("monitor", response, context);
        if (response.Outcome == Outcome.Ok)
        {
            failure.Reason = promoted ? "it is promoted, but not by the cluster" : "it is no longer promoted";
        }

        if (context.IsManaged)
        {
            FailureCounts.Add(next, failure, definition.FailureTimeout);
        }
        else
        {
            next.UnmanagedFinding = failure.Reason;
        }

        // Work by hand is no failure to tell anybody of; the status shows what was found.
        return (next, context.IsInMaintenance ? null : failure);
    }
}
