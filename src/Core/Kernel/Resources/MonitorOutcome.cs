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
    /// The record after a monitor was answered, or was not: that says nothing of the resource, but nobody watches it.
    /// </summary>
    public static ResourceRecord Watched(ResourceRecord before, bool answered, DateTimeOffset now)
    {
        if (answered == (before.NotWatchedSince is null))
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
    public static (ResourceRecord Record, OperationFailure? Failure) Apply(
        ResourceRecord before, ResourceDefinition definition, ExecuteResponse response, ActionContext context)
    {
        var was = InstanceState.Of(before);
        var state = was.Monitor(response, definition.IsPromotable, context.IsManaged);
        var next = state == was ? before : state.AppliedTo(before);
        var isDemotedByStop = was.Role == InstanceRole.Demoted && state.Phase == InstancePhase.Unknown;
        if (isDemotedByStop || (next.State == before.State && next.Promoted == before.Promoted))
        {
            return (next, null);
        }

        next.Since = context.Now.ToTimestamp();
        next.Unconfirmed &= response.Outcome != Outcome.Ok;
        next.NeverRan &= response.Outcome != Outcome.Ok;
        StartHistory.NoteRun(before, next, context);
        var isDemotedByHand = !context.IsManaged && response.Outcome == Outcome.Ok;
        FailedPrimaries.Note(next, before.Promoted && !isDemotedByHand, context.Now);
        if (!context.IsManaged)
        {
            next.Kept = ClaimRules.Kept(before, next, context.BootId);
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
            failure.Reason = next.Promoted ? "it is promoted, but not by the cluster" : "it is no longer promoted";
        }

        if (context.IsManaged)
        {
            FailureCounts.Add(next, failure, definition.FailureTimeout);
            if (response.Outcome == Outcome.NotRunning && StartHistory.HasJustStarted(before, context.Now))
            {
                StartHistory.NoteShortRun(next, context);
            }
        }
        else
        {
            next.UnmanagedFinding = failure.Reason;
        }

        // Work by hand is no failure to tell anybody of; the status shows what was found.
        return (next, context.IsInMaintenance ? null : failure);
    }
}
