using Grpc.Core;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>Runs one monitor of a resource on this node, and records what it found.</summary>
internal sealed partial class MonitorRunner(
    ResourceLocks locks, AgentCaller agents, ResourceAgentMetadata agentMetadata, ClusterTracker tracker,
    SecretVault vault, LocalResources local, HiddenCopies hidden,
    NodeIdentity self, EventRecorder events, TimeProvider time, ILogger<MonitorRunner> logger)
{
    /// <summary>Looks at a resource; a failure is counted and reported.</summary>
    /// <returns>
    /// Whether it was looked at: not when this monitor is no longer due by then, or no driver answers.
    /// </returns>
    public Task<bool> RunAsync(string resource, RecurringMonitor monitor, CancellationToken ct) =>
        locks.RunAsync(local.InstanceNameOf(resource), () => LookAsync(resource, monitor, ct), ct);

    /// <summary>The monitors that are due for a resource as it is recorded.</summary>
    public static IReadOnlyList<RecurringMonitor> DueFor(
        ClusterSnapshot snapshot, string resource, ResourceRecord record) =>
        !IsWatched(snapshot, resource, record) || snapshot.DeclarationOf(resource) is not { } declared
            || snapshot.IsInMaintenance(declared) ? []
        // What was stopped by hand may be started by hand again.
        : record is { State: RecordedState.Stopped, UnmanagedFinding: "" }
            ? ResourceOutcome.WhyUnfit(record) is null ? RecurringMonitor.OfStopped(declared.Resource, snapshot.Cluster)
            : []
        : RecurringMonitor.Of(declared.Resource, record.Promoted, snapshot.Cluster);

    /// <summary>Nobody acts on a failure that is to be ignored, so only a monitor can see it end.</summary>
    private static bool IsWatched(ClusterSnapshot snapshot, string resource, ResourceRecord record) =>
        MonitorOutcome.IsWatched(record) ||
            (record
                is { State: RecordedState.Failed, Pending: PendingOrder.Unspecified, LastFailure.Operation: "monitor" }
                &&
                snapshot.DeclarationOf(resource)?.Resource.Operations
                    .Where(said => said.Operation == V1.Operation.Monitor).ToList() is [_, ..] monitors &&
                monitors.TrueForAll(said => said.OnFail == V1.OnFail.Ignore));

    private async Task<bool> LookAsync(string resource, RecurringMonitor monitor, CancellationToken ct)
    {
        var began = tracker.Current;
        if (local.Find(resource) is not { } record || record.Incarnation != self.Incarnation ||
            !DueFor(began, resource, record).Contains(monitor)
            || Refreshes.IsDue(began, new ResourceOnNode(self.Node, resource), record))
        {
            return false;
        }

        try
        {
            var definition = ResourceDefinition.Started(began, vault, resource, record)!;
            var timeout = ActionTimeouts.WithAdvice(
                began, resource, Order.Probe, monitor.Timeout, agentMetadata.AdviceOf(definition.Agent, Order.Probe));
            HiddenCopies.Call call = (one, _) => agents.CallAsync(one, MonitorCalls.Of(monitor, timeout), default, ct);
            var response = await call(definition, "");
            if (response.Outcome is not (Driver.V1.Outcome.Ok or Driver.V1.Outcome.TimedOut))
            {
                response = await hidden.FindDeclaredAsync(definition, call) ?? response;
            }

            var context = ActionContext.Of(began, tracker.Current, resource, self, time);
            if (!IsWatched(tracker.Current, resource, record))
            {
                return false;
            }

            var (next, failure) = MonitorOutcome.Apply(
                MonitorOutcome.Watched(record, answered: true, context.Now), definition, response, context);
            Note(next);
            if (failure is not null)
            {
                events.Record(OperationEvents.MonitorFailed(resource, failure, monitor.Interval));
            }

            return true;
        }
        catch (RpcException e)
        {
            // The driver does not answer: that says nothing of the resource.
            LogMonitorUnanswered(logger, resource, e.Status.Detail);
            // Without a driver nothing is watched here, which its node's report says.
            if (e is not NoDriverException)
            {
                Note(MonitorOutcome.Watched(record, answered: false, time.GetUtcNow()));
            }

            return false;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            // The next interval tries again; until then the status says that the resource is not watched.
            DetachedTasks.LogFailed(logger, e, $"the monitor of {resource}");
            Note(MonitorOutcome.Watched(record, answered: false, time.GetUtcNow()));
            return false;
        }

        void Note(ResourceRecord next)
        {
            if (next != record)
            {
                local.Set(resource, next);
            }
        }
    }
}
