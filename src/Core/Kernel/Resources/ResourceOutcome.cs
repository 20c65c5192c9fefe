using System.Text.Json;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>Computes a resource's record for the beginning and for the end of an operation. Pure.</summary>
internal static class ResourceOutcome
{
    /// <summary>OCF_FAILED_PROMOTED.</summary>
    private const int FailedPromoted = 9;

    /// <summary>The record that must be known before an action begins.</summary>
    public static ResourceRecord Begin(
        ResourceRecord before, ExecuteRequest request, ResourceDefinition definition, TimeSpan timeout)
    {
        var longest = Waits.Longest(timeout, ActionTimeouts.OfUnfinished(before));
        var next = InstanceState.Of(before).Begin(request.Order, request.Peer, longest).AppliedTo(before);
        next.MayHaveLeftFor = request.Order == Order.MigrateTo ? request.Peer : next.MayHaveLeftFor;
        if (request.Order is Order.Expect or Order.MigrateFrom or Order.Start)
        {
            StartWith(next, definition);
        }

        return next;
    }

    /// <summary>The record after an action has ended, and its failure if it failed.</summary>
    public static (ResourceRecord Record, OperationFailure? Failure) Apply(
        ResourceRecord? before, ResourceDefinition definition, Order kind, ExecuteResponse response,
        ActionContext context)
    {
        before ??= new ResourceRecord();
        var mayHaveRun = MayHaveRun(before, context.BootId);
        var (state, failed) = Judge(kind, response, before.State, mayHaveRun);
        if (kind == Order.Demote && !failed && definition.OnlyDemotedFor.Contains(FailureCounts.LastOperation(before)))
        {
            state = RecordedState.Started;
        }

        var isStopped = state == RecordedState.Stopped;
        var next = InstanceState.Of(before).End(kind, response, state, definition.IsPromotable).AppliedTo(before);
        next.NotWatchedSince = null;
        next.Forgotten = false;
        next.Unconfirmed = state is RecordedState.Failed or RecordedState.StopFailed
            && (kind == Order.Probe ? !mayHaveRun || before.Unconfirmed : before.Unconfirmed)
            && response.State is not (ResourceState.Started or ResourceState.Promoted);
        next.NeverRan = (kind == Order.Start || before.NeverRan) && state != RecordedState.Started
            && !(isStopped && context.IsManaged) && (kind, response.State) is not (Order.Stop, ResourceState.Started);
        if (!failed && kind is Order.Start or Order.MigrateTo or Order.MigrateFrom)
        {
            next.MayHaveLeftFor = "";
        }

        if (before.State == RecordedState.Started && kind is Order.Stop or Order.Demote or Order.MigrateTo)
        {
            next.InterruptedRevision = context.Revision;
        }

        StartHistory.NoteRun(before, next, context);
        // A probe finds a primary gone that has died while no core watched it.
        var hasFailedInRole = kind == Order.Probe ? isStopped : failed && kind != Order.Promote;
        FailedPrimaries.Note(next, before.Promoted && !IsRoleUnknown(before) && hasFailedInRole, context.Now);
        next.LookedRevision = context.Revision;
        next.Since = state == before.State ? before.Since : context.Now.ToTimestamp();
        next.UnmanagedFinding = isStopped && !context.IsManaged ? before.UnmanagedFinding : "";
        next.LeftAt = isStopped ? before.LeftAt : null;
        if (kind == Order.Stop && isStopped)
        {
            next.LeftAt = context.Leaves ? context.Now.ToTimestamp() : null;
            next.FencedForStop = before.State == RecordedState.Started ? null : before.FencedForStop;
        }

        // This probe replaces the failure of an earlier one.
        if (kind == Order.Probe && next.LastFailure?.Operation == Name(Order.Probe))
        {
            next.Failures = Math.Max(next.Failures, 1) - 1;
            next.LastFailure = null;
        }

        if (kind is Order.Probe or Order.Stop)
        {
            next.StoppedAs = isStopped ? definition.Fingerprint : 0;
            next.Kept = kind == Order.Probe && !context.IsManaged
                ? ClaimRules.Kept(before, next, context.BootId)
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
        next.FailedStartRevision = kind == Order.Start ? context.Revision : next.FailedStartRevision;
        return (next, failure);
    }

    /// <summary>
    /// Whether the agent refused a stop as it had refused the start before: a program is missing, or a parameter is
    /// wrong. If it also reports "not running", nothing is there to stop, and no node is fenced for it.
    /// </summary>
    public static bool IsRefusedLikeItsStart(ResourceRecord before, ExecuteResponse stop) =>
        stop.Outcome is Outcome.FailedHere or Outcome.FailedEverywhere
        && before.State == RecordedState.Failed && FailureCounts.LastOperation(before) == V1.Operation.Start
        && (Outcome)before.LastFailure.Outcome is Outcome.FailedHere or Outcome.FailedEverywhere;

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
            next = InstanceState.Of(next).Reboot().AppliedTo(next);
            next.UnmanagedFinding = "";
            next.NeedsStop = false;
            next.NeverRan = false;
            next.ShortRuns = 0;
            next.EndedByCheck = false;
            next.FailedAsPrimary = null;
            next.RanRevision = record.State == RecordedState.Started ? record.LookedRevision : record.RanRevision;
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

    /// <summary>Whether it counts as promoted only because its probe failed without naming a role.</summary>
    public static bool IsRoleUnknown(ResourceRecord record) =>
        record is { Promoted: true, LastFailure: { ExitCode: not FailedPromoted } failure }
        && record.State == RecordedState.Failed && failure.Operation == Name(Order.Probe);

    /// <summary>Whether a cleanup changes a record.</summary>
    public static bool NeedsCleanup(ResourceRecord record) =>
        record.Failures > 0 || record.FencedForStop is not null || record.LeftAt is not null || HasStaleNeeds(record)
        || record.NeedsStop || record.FailedStartRevision > 0 || record.FailedAsPrimary is not null;

    /// <summary>The record after a cleanup. What had failed is probed again.</summary>
    public static ResourceRecord WithFailuresCleared(ResourceRecord before)
    {
        var hasFailed = before.State is RecordedState.Failed or RecordedState.StopFailed;
        var next = hasFailed || WhyUnfit(before) is not null || HasStaleNeeds(before)
            ? NotKnown(before)
            : before.Clone();
        FailureCounts.Clear(next);
        next.LeftAt = null;
        return next;
    }

    /// <summary>The record of a failed instance that is taken as stopped without its agent's word.</summary>
    public static ResourceRecord ConfirmedStopped(ResourceRecord before, ActionContext context) => new()
    {
        State = RecordedState.Stopped,
        Since = context.Now.ToTimestamp(),
        LookedRevision = context.Revision,
        StoppedAs = Claims.FingerprintOf(before),
    };

    /// <summary>A record that makes the leader probe the resource.</summary>
    public static ResourceRecord NotKnown(ResourceRecord before) =>
        InstanceState.Of(before).Invalidate().AppliedTo(before);

    /// <summary>The record for a claim that the store had lost: only its definition is known.</summary>
    public static ResourceRecord Reclaimed(ResourceRecord claim, bool isDeclared) => InstanceState.Of(new())
        .AppliedTo(new(WithFailuresCleared(claim)) { LookedRevision = 0, Forgotten = !isDeclared });

    /// <summary>Name of an action as agents and people know it, as "migrate_to".</summary>
    public static string Name<T>(T kind)
        where T : struct, System.Enum => JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString());

    /// <summary>
    /// Whether something of it may run since an earlier moment of this boot. An agent that was removed meanwhile proves
    /// nothing then.
    /// </summary>
    public static bool MayHaveRun(ResourceRecord record, string bootId) => record switch
    {
        // It is only reserved, and was last seen stopped.
        { Kept: KeptClaim.Active or KeptClaim.Promoted } when !ActiveState.IsPossible(record) => false,
        { BootId.Length: > 0 } => record.BootId == bootId,
        // As an earlier version of this program wrote it.
        _ => record.State is RecordedState.Started or RecordedState.Failed or RecordedState.StopFailed,
    };

    /// <summary>What a guest needs is in its file, which may have changed since it was read.</summary>
    private static bool HasStaleNeeds(ResourceRecord record) =>
        record is { State: RecordedState.Stopped, Utilization.Count: > 0 };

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
            // The probe could not tell: it may be active, and is stopped before anything else.
            _ => (RecordedState.Failed, true),
        };

    private static void ApplyDefinition(ResourceRecord next, ResourceDefinition definition, Order kind, bool failed)
    {
        if (kind is Order.Start or Order.MigrateFrom)
        {
            StartWith(next, definition);
        }
        else if (kind == Order.Reload && !failed)
        {
            // It is still the copy that was started with those Files.
            StartWith(next, definition with { Files = [.. next.Files], FileVersions = next.FileVersions.Clone() });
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
