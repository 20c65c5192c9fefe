using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.State;
using Microkernel.Driver.V1;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Object = Microkernel.V1.Object;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Resources;

/// <summary>What an operation's begin and end say of a resource. Pure.</summary>
internal static class ResourceOutcome
{
    /// <summary>The record that must be known before an order begins.</summary>
    public static ResourceRecord Begin(ResourceRecord? before, ResourceOrder order)
    {
        var next = before?.Clone() ?? new ResourceRecord();
        switch (order.Order)
        {
            case Order.Start:
                next.Pending = PendingOrder.Start;
                break;
            case Order.Promote:
                (next.Pending, next.Promoted) = (PendingOrder.Promote, true);
                break;
            case Order.MigrateTo:
                (next.Pending, next.MigratedTo) = (PendingOrder.MigrateTo, order.Peer);
                break;
            case Order.MigrateFrom:
                (next.Pending, next.ExpectedFrom) = (PendingOrder.MigrateFrom, order.Peer);
                break;
            case Order.Expect:
                next.ExpectedFrom = order.Peer;
                break;
        }
        return next;
    }

    /// <summary>The record after an order ended, and the failure where it ended badly.</summary>
    /// <param name="before">The record of before; null when there was none.</param>
    /// <param name="definition">What the agent was told.</param>
    /// <param name="snapshot">What is declared now.</param>
    /// <param name="order">What was ordered.</param>
    /// <param name="response">How it ended.</param>
    /// <param name="leaves">Whether this node leaves the cluster in order.</param>
    /// <param name="bootId">This boot of the node.</param>
    /// <param name="now">The time.</param>
    public static (ResourceRecord Record, OperationFailure? Failure) Apply(
        ResourceRecord? before, ResourceDefinition definition, ClusterSnapshot snapshot, Order order,
        ExecuteResponse response, bool leaves, string bootId, DateTimeOffset now)
    {
        var next = before?.Clone() ?? new ResourceRecord();
        var (state, failed) = Judge(order, response, next.State, MayHaveRun(next, bootId));
        (next.Pending, next.NotWatchedSince) = (PendingOrder.Unspecified, null);
        next.Promoted = IsPromoted(order, response, definition.Cloned?.Promotable is not null, next.Promoted, state);
        // Whatever the agent was asked, it has looked at what is here; only a migration that goes on leaves that open.
        if (order is not (Order.Promote or Order.Demote or Order.Reload)) next.ExpectedFrom = "";
        if (order != Order.MigrateTo || failed) next.MigratedTo = "";
        if (next.State != state) next.Since = now.ToTimestamp();
        next.State = state;
        if (state != RecordedState.Stopped) next.LeftAt = null;
        else if (order == Order.Stop) next.LeftAt = leaves ? now.ToTimestamp() : null;
        if (order == Order.Probe)
        {
            // What an earlier look found wrong is over, or is found again.
            if (next.LastFailure?.Operation == Name(Order.Probe))
                (next.Failures, next.LastFailure) = (Math.Max(next.Failures, 1) - 1, null);
            if (failed) next.Digest = DeclaredDigest(snapshot, definition.Name);
        }
        if (order is Order.Start or Order.MigrateFrom || (order == Order.Reload && !failed))
        {
            var digest = DeclaredDigest(snapshot, definition.Name);
            // Failures are those of a definition: a new one starts with a clean sheet.
            if (next.Digest != digest) (next.Failures, next.LastFailure) = (0, null);
            Adopt(next, definition, digest);
        }
        else if (state == RecordedState.Stopped)
        {
            next.Agent = "";
            next.Parameters.Clear();
        }
        else if (next.Agent.Length == 0)
        {
            // Found active though this cluster never started it here: take it as started by today's declaration.
            Adopt(next, definition, DeclaredDigest(snapshot, definition.Name));
        }
        if (response.Utilization.Count > 0)
        {
            next.Utilization.Clear();
            next.Utilization.Add(response.Utilization);
            next.UtilizationDigest = DeclaredDigest(snapshot, definition.Name);
        }
        // What could not be reloaded is restarted.
        if (order == Order.Reload && failed) next.Reloadable.Clear();
        if (!failed) return (next, null);
        var (record, failure) = Failed(next, Name(order), response, now);
        failure.Unfit = order == Order.Probe
            ? state == RecordedState.Stopped
            : order == Order.Start && response is { Outcome: Outcome.FailedHere, ExitCode: UnansweredOrders.NotInstalled };
        return (record, failure);
    }

    /// <summary>
    /// Why a resource cannot run on a node: its agent, its driver or what they need is not installed there, or its parameters are
    /// refused. Null when nothing is known to be in the way.
    /// </summary>
    public static string? WhyUnfit(ResourceRecord record) =>
        record is { State: RecordedState.Stopped, LastFailure: { Unfit: true } failure } ? failure.Reason : null;

    /// <summary>The record after somebody asked to forget what failed: what it does now is looked at again.</summary>
    public static ResourceRecord Forgiven(ResourceRecord before)
    {
        var next = before.Clone();
        if (next.State is RecordedState.Failed or RecordedState.StopFailed || WhyUnfit(next) is not null)
            next.State = RecordedState.Unspecified;
        (next.Failures, next.LastFailure, next.LeftAt) = (0, null, null);
        return next;
    }

    /// <summary>The record after an operation whose end nobody saw: the leader has it probed.</summary>
    public static ResourceRecord NotKnown(ResourceRecord before)
    {
        var next = before.Clone();
        (next.State, next.Pending, next.MigratedTo) = (RecordedState.Unspecified, PendingOrder.Unspecified, "");
        return next;
    }

    /// <summary>The record after a recurring monitor was answered, or was not: that says nothing of the resource, but nobody
    /// watches it.</summary>
    public static ResourceRecord Watched(ResourceRecord before, bool answered, DateTimeOffset now)
    {
        if (answered == before.NotWatchedSince is null) return before;
        var next = before.Clone();
        next.NotWatchedSince = answered ? null : now.ToTimestamp();
        return next;
    }

    /// <summary>The record after a recurring monitor found a started resource broken, gone or in another role.</summary>
    /// <remarks>
    /// Agents report "not running" when a pid file is gone or a main process has left its workers behind. So what is gone is stopped
    /// like any other failure, as in Pacemaker. What is not managed may have been stopped by hand: it is probed instead.
    /// </remarks>
    public static (ResourceRecord Record, OperationFailure Failure) ApplyMonitor(
        ResourceRecord before, ExecuteResponse response, bool isManaged, DateTimeOffset now)
    {
        var next = before.Clone();
        (next.State, next.Promoted) = response.Outcome switch
        {
            Outcome.Ok => (next.State, response.State == ResourceState.Promoted),
            Outcome.NotRunning => (isManaged ? RecordedState.Failed : RecordedState.Unspecified, false),
            _ => (RecordedState.Failed, next.Promoted),
        };
        next.Since = now.ToTimestamp();
        var (record, failure) = Failed(next, "monitor", response, now);
        if (response.Outcome == Outcome.Ok)
            failure.Reason = next.Promoted ? "it is promoted, but not by the cluster" : "it is no longer promoted";
        return (record, failure);
    }

    /// <summary>Name of an order as agents and people know it, as "migrate_to".</summary>
    public static string Name(Order order) => order switch
    {
        Order.MigrateTo => "migrate_to",
        Order.MigrateFrom => "migrate_from",
        _ => order.ToString().ToLowerInvariant(),
    };

    /// <summary>
    /// Whether something of it may run since an earlier moment of this boot. An agent that was removed meanwhile proves nothing
    /// then.
    /// </summary>
    private static bool MayHaveRun(ResourceRecord record, string bootId) => record.BootId.Length > 0
        ? record.BootId == bootId
        // As an earlier version of this program wrote it.
        : record.State is RecordedState.Started or RecordedState.Failed or RecordedState.StopFailed;

    private static (RecordedState State, bool Failed) Judge(
        Order order, ExecuteResponse response, RecordedState before, bool mayHaveRun) =>
        (order, response.Outcome) switch
        {
            (Order.Start, _) when UnansweredOrders.NeverBegan(response) => (before, true),
            // A demotion mends nothing: what had failed is stopped next, or taken as it is by who decides.
            (Order.Demote, Outcome.Ok) when before == RecordedState.Failed => (RecordedState.Failed, false),
            (Order.Start or Order.MigrateFrom or Order.Promote or Order.Demote, Outcome.Ok) =>
                (RecordedState.Started, false),
            // What it left behind is not known: it must be stopped before anything else.
            (Order.Start or Order.MigrateFrom or Order.Promote or Order.Demote, _) => (RecordedState.Failed, true),
            (Order.Stop, Outcome.Ok or Outcome.NotRunning) => (RecordedState.Stopped, false),
            (Order.Stop, _) => (RecordedState.StopFailed, true),
            (Order.MigrateTo, Outcome.Ok) => (before, false),
            (Order.MigrateTo, _) when response.State == ResourceState.Started => (RecordedState.Started, true),
            // It may be here, there or nowhere. Most often it goes on here: look, rather than stop what runs.
            (Order.MigrateTo, _) => (RecordedState.Unspecified, true),
            (Order.Reload, _) => (before, response.Outcome != Outcome.Ok),
            (_, Outcome.Ok) => (RecordedState.Started, false),
            (_, Outcome.NotRunning) => (RecordedState.Stopped, false),
            // What is not installed does not run (OCF_ERR_INSTALLED). Pacemaker concludes that from no other failure.
            (_, Outcome.FailedHere or Outcome.FailedEverywhere) when response.State == ResourceState.Stopped && !mayHaveRun =>
                (RecordedState.Stopped, true),
            // The look could not tell: it may be active, and is stopped before anything else.
            _ => (RecordedState.Failed, true),
        };

    /// <summary>Whether it has the promoted role, or may have it: then it is demoted before it is stopped.</summary>
    private static bool IsPromoted(
        Order order, ExecuteResponse response, bool promotable, bool before, RecordedState after) =>
        promotable && after != RecordedState.Stopped && (order, response.Outcome) switch
        {
            (Order.Start or Order.Demote or Order.MigrateFrom, Outcome.Ok) => false,
            (Order.Promote, _) => true,
            (Order.Probe, Outcome.Ok) => response.State == ResourceState.Promoted,
            (Order.Probe, _) => true,
            // A start that ended so, though it should not have.
            _ => before || response.State == ResourceState.Promoted,
        };

    private static void Adopt(ResourceRecord record, ResourceDefinition definition, string digest)
    {
        record.Agent = definition.Agent;
        record.Parameters.Clear();
        record.Parameters.Add(definition.Parameters.ToDictionary());
        record.Digest = digest;
    }

    private static string DeclaredDigest(ClusterSnapshot snapshot, string resource) =>
        snapshot.DeclarationOf(resource) is { } declared
            ? snapshot.DigestOf(declared)
            : "";

    private static (ResourceRecord, OperationFailure) Failed(
        ResourceRecord next, string operation, ExecuteResponse response, DateTimeOffset now)
    {
        var failure = new OperationFailure
        {
            Operation = operation,
            Time = now.ToTimestamp(),
            Reason = response.Reason.Length > 0 ? response.Reason : $"{operation} ended with code {response.ExitCode}",
            Output = response.Output,
            ExitCode = response.ExitCode,
            Outcome = (int)response.Outcome,
        };
        next.Failures++;
        next.LastFailure = failure;
        return (next, failure);
    }
}
