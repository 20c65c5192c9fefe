using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>Computes a resource's record for the beginning and for the end of an operation. Pure.</summary>
internal static class ResourceOutcome
{
    /// <summary>The record that must be known before an action begins.</summary>
    /// <param name="before">The record of before; null when there was none.</param>
    /// <param name="request">What is dispatched.</param>
    /// <param name="definition">What the agent is told.</param>
    /// <param name="timeout">How long it may take.</param>
    public static ResourceRecord Begin(
        ResourceRecord? before, ExecuteRequest request, ResourceDefinition definition, TimeSpan timeout)
    {
        var next = before?.Clone() ?? new ResourceRecord();
        if (request.Order is Order.Expect or Order.MigrateFrom)
        {
            next.ExpectedFrom = request.Peer;
        }

        if (request.Order is Order.Expect or Order.MigrateFrom or Order.Start)
        {
            StartWith(next, definition);
        }

        if (request.Order == Order.Expect)
        {
            return next;
        }

        next.Pending = ActionKindMap.Of(request.Order).Recorded;
        next.Unfinished = new UnfinishedOrder
        {
            Order = next.Pending,
            Timeout = ActionTimeouts.Longer(timeout, ActionTimeouts.OfUnfinished(before)).ToDuration(),
        };
        if (request.Order == Order.Promote)
        {
            next.Promoted = true;
        }

        if (request.Order == Order.MigrateTo)
        {
            next.MigratedTo = request.Peer;
        }

        return next;
    }

    /// <summary>The record after an action ended, and the failure where it ended badly.</summary>
    /// <param name="before">The record of before; null when there was none.</param>
    /// <param name="definition">What the agent was told.</param>
    /// <param name="kind">What was dispatched.</param>
    /// <param name="response">How it ended.</param>
    /// <param name="context">The node and the time.</param>
    public static (ResourceRecord Record, OperationFailure? Failure) Apply(
        ResourceRecord? before, ResourceDefinition definition, Order kind, ExecuteResponse response,
        ActionContext context)
    {
        var next = before?.Clone() ?? new ResourceRecord();
        var (state, failed) = Judge(kind, response, next.State, MayHaveRun(next, context.BootId));
        if (kind == Order.Demote && !failed && definition.OnlyDemotedFor.Contains(next.LastFailure?.Operation))
        {
            state = RecordedState.Started;
        }

        (next.Pending, next.NotWatchedSince, next.LookedRevision) = (PendingOrder.Unspecified, null, context.Revision);
        // Without an answer of the driver, what began earlier may still be running.
        if (response.Started is not null || response.Outcome != Outcome.TimedOut)
        {
            next.Unfinished = null;
        }

        if (context.IsManaged || state != RecordedState.Stopped)
        {
            next.UnmanagedFinding = "";
        }

        if (kind == Order.Stop && !failed && next.State == RecordedState.Started)
        {
            next.FencedForStop = null;
        }

        next.JustDemoted = kind == Order.Demote && state == RecordedState.Started;
        next.Promoted = IsPromoted(kind, response, definition.Cloned?.Promotable is not null, next.Promoted, state);
        // Whatever the agent was asked, it has looked at what is here; only a migration that continues leaves that
        // open.
        if (kind is not (Order.Promote or Order.Demote or Order.Reload))
        {
            next.ExpectedFrom = "";
        }

        if (kind != Order.MigrateTo || failed)
        {
            next.MigratedTo = "";
        }

        if (next.State != state)
        {
            next.Since = context.Now.ToTimestamp();
        }

        next.State = state;
        if (state != RecordedState.Stopped)
        {
            next.LeftAt = null;
        }
        else if (kind == Order.Stop)
        {
            next.LeftAt = context.Leaves ? context.Now.ToTimestamp() : null;
        }

        // What an earlier look found wrong is over, or is found again.
        if (kind == Order.Probe && next.LastFailure?.Operation == Name(Order.Probe))
        {
            (next.Failures, next.LastFailure) = (Math.Max(next.Failures, 1) - 1, null);
        }

        if (kind is Order.Probe or Order.Stop)
        {
            next.StoppedAs = state == RecordedState.Stopped ? definition.Fingerprint : 0;
            next.Kept = kind == Order.Probe && !context.IsManaged && before is not null
                ? Claims.Kept(before, next, context.BootId)
                : KeptClaim.Unspecified;
        }
        ApplyDefinition(next, definition, kind, failed);
        if (response.Utilization.Count > 0)
        {
            next.Utilization.Clear();
            next.Utilization.Add(response.Utilization);
            next.UtilizationDigest = definition.Digest;
        }
        if (!failed)
        {
            return (next, null);
        }

        var failure = FailureCounts.Describe(Name(kind), response, context);
        failure.Unfit = kind == Order.Probe
            ? state == RecordedState.Stopped
            : kind == Order.Start
                && response is { Outcome: Outcome.FailedHere, ExitCode: UnansweredActionPolicy.NotInstalled };
        FailureCounts.Add(next, failure, definition.FailureTimeout);
        return (next, failure);
    }

    /// <summary>
    /// Whether the agent refused a stop as it had refused the start before: a program is missing, or a parameter is
    /// wrong. If it also reports "not running", nothing is there to stop, and no node is fenced for it.
    /// </summary>
    public static bool NeverRan(ResourceRecord before, ExecuteResponse stop) =>
        stop.Outcome is Outcome.FailedHere or Outcome.FailedEverywhere &&
        before is
        {
            State: RecordedState.Failed,
            LastFailure: { Operation: "start", Outcome: (int)Outcome.FailedHere or (int)Outcome.FailedEverywhere }
        };

    /// <summary>
    /// An agent that fails a probe while its File is not in place counts as not installed, unless it reports the
    /// resource as active: it would fail a stop as well, and the node be fenced for what never ran there.
    /// </summary>
    public static ExecuteResponse WithoutFile(Order kind, string? fileError, ExecuteResponse response) =>
        kind == Order.Probe && fileError is { } error &&
        response is
        {
            Outcome: Outcome.Failed or Outcome.FailedHere or Outcome.FailedEverywhere,
            State: not (ResourceState.Started or ResourceState.Promoted)
        }
            ? new ExecuteResponse(response)
            {
                Outcome = Outcome.FailedHere,
                State = ResourceState.Stopped,
                Reason = error,
            }
            : response;

    /// <summary>What a core takes of a record that may be an earlier core's; null where there is none.</summary>
    /// <param name="record">The record.</param>
    /// <param name="self">This core.</param>
    /// <param name="isDeclared">Whether there is a declaration by which to look for what an earlier boot ran.</param>
    public static ResourceRecord? Inherited(ResourceRecord? record, NodeIdentity self, bool isDeclared)
    {
        if (record is null || record.Incarnation == self.Incarnation)
        {
            return record;
        }

        var next = record.Clone();
        FailureCounts.EndWithBoot(next, self.BootId);
        if (StaleRecordFilter.IsOfOtherBoot(next, self.BootId))
        {
            (next.Unfinished, next.Promoted, next.UnmanagedFinding) = (null, false, "");
            next.Kept = KeptClaim.Unspecified;
            if (isDeclared)
            {
                ResourceDefinition.RemoveFrom(next);
            }
        }
        return next;
    }

    /// <summary>
    /// Why a resource cannot run on a node: its agent, its driver or what they need is not installed there, or its
    /// parameters are refused. Null when nothing is known to be in the way.
    /// </summary>
    public static string? WhyUnfit(ResourceRecord record) =>
        record is { State: RecordedState.Stopped, LastFailure: { Unfit: true } failure } ? failure.Reason : null;

    /// <summary>The record after somebody asked to forget what failed: what it does now is looked at again.</summary>
    public static ResourceRecord Forgiven(ResourceRecord before)
    {
        var next = before.Clone();
        if (next.State is RecordedState.Failed or RecordedState.StopFailed || WhyUnfit(next) is not null)
        {
            next.State = RecordedState.Unspecified;
        }

        FailureCounts.Clear(next);
        next.LeftAt = null;
        return next;
    }

    /// <summary>The record after an operation whose end nobody saw: the leader has it probed.</summary>
    public static ResourceRecord NotKnown(ResourceRecord before)
    {
        var next = before.Clone();
        (next.State, next.Pending, next.MigratedTo) = (RecordedState.Unspecified, PendingOrder.Unspecified, "");
        return next;
    }

    /// <summary>The record for a claim that the store had lost: only its definition is known.</summary>
    public static ResourceRecord Reclaimed(ResourceRecord claim) =>
        new(NotKnown(Forgiven(claim))) { Unfinished = null, ExpectedFrom = "", LookedRevision = 0 };

    /// <summary>Name of an action as agents and people know it, as "migrate_to".</summary>
    public static string Name(Order kind) => kind switch
    {
        Order.MigrateTo => "migrate_to",
        Order.MigrateFrom => "migrate_from",
        _ => kind.ToString().ToLowerInvariant(),
    };

    /// <summary>
    /// Whether something of it may run since an earlier moment of this boot. An agent that was removed meanwhile proves
    /// nothing then.
    /// </summary>
    private static bool MayHaveRun(ResourceRecord record, string bootId) => record.BootId.Length > 0
        ? record.BootId == bootId
        // As an earlier version of this program wrote it.
        : record.State is RecordedState.Started or RecordedState.Failed or RecordedState.StopFailed;

    private static (RecordedState State, bool Failed) Judge(
        Order kind, ExecuteResponse response, RecordedState before, bool mayHaveRun) =>
        (kind, response.Outcome) switch
        {
            (Order.Start, _) when UnansweredActionPolicy.NeverBegan(response) => (before, true),
            // A demotion repairs nothing: what had failed is stopped next, or taken as it is by who decides.
            (Order.Demote, Outcome.Ok) when before == RecordedState.Failed => (RecordedState.Failed, false),
            (Order.Start or Order.MigrateFrom or Order.Promote or Order.Demote, Outcome.Ok) =>
                (RecordedState.Started, false),
            // What it left behind is not known: it must be stopped before anything else.
            (Order.Start or Order.MigrateFrom or Order.Promote or Order.Demote, _) => (RecordedState.Failed, true),
            (Order.Stop, Outcome.Ok or Outcome.NotRunning) => (RecordedState.Stopped, false),
            (Order.Stop, _) => (RecordedState.StopFailed, true),
            (Order.MigrateTo, Outcome.Ok) => (before, false),
            (Order.MigrateTo, _) when response.State == ResourceState.Started => (RecordedState.Started, true),
            // It may be here, there or nowhere. Most often it continues here: look, rather than stop what runs.
            (Order.MigrateTo, _) => (RecordedState.Unspecified, true),
            (Order.Reload, _) => (before, response.Outcome != Outcome.Ok),
            (_, Outcome.Ok) => (RecordedState.Started, false),
            (_, Outcome.NotRunning) => (RecordedState.Stopped, false),
            // What is not installed does not run (OCF_ERR_INSTALLED). Pacemaker concludes that from no other failure.
            (_, Outcome.FailedHere or Outcome.FailedEverywhere) when response.State == ResourceState.Stopped
                && !mayHaveRun =>
                (RecordedState.Stopped, true),
            // The look could not tell: it may be active, and is stopped before anything else.
            _ => (RecordedState.Failed, true),
        };

    /// <summary>Whether it has the promoted role, or may have it: then it is demoted before it is stopped.</summary>
    private static bool IsPromoted(
        Order kind, ExecuteResponse response, bool promotable, bool before, RecordedState after) =>
        promotable && after != RecordedState.Stopped && (kind, response.Outcome) switch
        {
            (Order.Start or Order.Demote or Order.MigrateFrom, Outcome.Ok) => false,
            (Order.Promote, _) => true,
            (Order.Probe, Outcome.Ok) => response.State == ResourceState.Promoted,
            (Order.Probe, _) => true,
            // A start that ended so, though it should not have.
            _ => before || response.State == ResourceState.Promoted,
        };

    private static void ApplyDefinition(ResourceRecord next, ResourceDefinition definition, Order kind, bool failed)
    {
        if (kind is Order.Start or Order.MigrateFrom || (kind == Order.Reload && !failed))
        {
            StartWith(next, definition);
        }
        else if (next.State != RecordedState.Stopped
            && (next.Agent.Length == 0
                || (kind == Order.Probe && Claims.FingerprintOf(next) != definition.Fingerprint)))
        {
            // Found active though this cluster never started it here: take it as started by today's declaration.
            definition.WriteTo(next);
            next.Found = true;
        }
        if (kind == Order.Probe && failed)
        {
            next.Digest = definition.Digest;
        }

        if (next is { State: RecordedState.Stopped, Kept: KeptClaim.Unspecified })
        {
            ResourceDefinition.RemoveFrom(next);
        }

        // What could not be reloaded is restarted.
        if (kind == Order.Reload && failed)
        {
            next.Reloadable.Clear();
        }
    }

    private static void StartWith(ResourceRecord record, ResourceDefinition definition)
    {
        // Failures are those of a definition: a new one starts with a clean sheet.
        if (record.Digest != definition.Digest)
        {
            FailureCounts.Clear(record);
        }

        definition.WriteTo(record);
    }
}
