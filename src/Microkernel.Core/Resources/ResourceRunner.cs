using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Core.Drivers;
using Microkernel.Core.Events;
using Microkernel.Core.State;
using Microkernel.Driver.V1;
using Microkernel.Model;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Object = Microkernel.V1.Object;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Resources;

/// <summary>
/// Carries out operations on this node's resources through their drivers, one at a time per resource, and takes down
/// what they led to.
/// </summary>
internal sealed partial class ResourceRunner(
    AgentCaller agents, UnansweredOrders unanswered, AgentKnowledge knowledge, ClusterTracker tracker, SecretVault vault, LocalResources local,
    NodeIdentity self, EventRecorder events, TimeProvider time, ILogger<ResourceRunner> logger)
{
    private readonly ConcurrentDictionary<string, Turn> _turns = new();

    /// <summary>Carries out one order to its end, whatever becomes of who gave it.</summary>
    /// <param name="order">What to do.</param>
    /// <param name="operationId">Unique to the operation, the same in each retry.</param>
    /// <param name="authority">The leader's; null when the node acts by itself, for want of a quorum.</param>
    /// <exception cref="RpcException">ABORTED: another node has become leader, nothing was begun. Otherwise no driver
    /// runs such agents or it did not answer, and what the resource does is recorded as not known.</exception>
    public async Task<ExecuteResult> ExecuteAsync(ResourceOrder order, string operationId, OrderAuthority? authority)
    {
        var resource = order.Resource;
        var turn = _turns.GetOrAdd(resource, _ => new Turn());
        await turn.WaitAsync();
        try
        {
            var definition = Define(tracker.Current, resource, order.Order, local.Find(resource));
            LogExecute(logger, order.Order, resource, order.Reason);
            if (order.IsToldOf) events.Record(OperationEvents.Started(order.Order, resource, order.Reason));
            if (order.Activates || order.Order == Order.Expect) await BeginAsync(order, authority);
            if (order.Order == Order.Expect) return new ExecuteResult(true, "", TimeSpan.Zero);
            if (order.Order == Order.Stop && local.Find(resource) is { Promoted: true })
                await DemoteAsync(definition, order, operationId, authority);
            var response = await CallAsync(definition, order, operationId, authority);
            return order.Order == Order.Notify
                ? new ExecuteResult(response.Outcome == Outcome.Ok, response.Reason, response.Duration?.ToTimeSpan() ?? default)
                : await RecordAsync(order.Order, definition, response);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>
    /// Makes it known that something is about to become active, unless another node has become leader: either the new
    /// leader sees it, or it does not happen.
    /// </summary>
    private async Task BeginAsync(ResourceOrder order, OrderAuthority? authority)
    {
        var began = ResourceOutcome.Begin(local.Find(order.Resource), order);
        bool written;
        try
        {
            written = await local.TrySetAsync(order.Resource, began, authority?.LeaderRevision ?? 0);
        }
        catch (RpcException)
        {
            // Whether the store has it is not known; this overrides it as soon as the store takes anything.
            local.Set(order.Resource, ResourceOutcome.NotKnown(began));
            throw;
        }
        if (!written)
            throw new RpcException(new Status(StatusCode.Aborted,
                $"another node has become leader: no old order to {ResourceOutcome.Name(order.Order)} " +
                $"{order.Resource} is carried out"));
    }

    private async Task<ExecuteResponse> CallAsync(
        ResourceDefinition definition, ResourceOrder order, string operationId, OrderAuthority? authority)
    {
        var call = new AgentCall(OrderForms.Of(order.Order).Action, operationId, TimeoutOf(definition.Name, order.Order))
        {
            Token = authority?.Token,
            Peer = order.Peer,
            Notification = order.Notification,
        };
        try
        {
            var response = await agents.CallAsync(definition, call, CancellationToken.None);
            if (order.Order == Order.Probe) _ = knowledge.ReloadableOfAsync(definition.Agent);
            return response;
        }
        catch (RpcException e) when (unanswered.EndOf(definition.Agent, order.Order, e) is { } end)
        {
            return end;
        }
        catch (RpcException) when (order.Activates)
        {
            local.Set(definition.Name, ResourceOutcome.NotKnown(local.Find(definition.Name)!));
            throw;
        }
    }

    /// <summary>No agent has to stop what is promoted. Whether this works or not, a stop follows.</summary>
    private async Task DemoteAsync(
        ResourceDefinition definition, ResourceOrder stop, string operationId, OrderAuthority? authority)
    {
        var order = new ResourceOrder(definition.Name, Order.Demote, "it is stopped next") { Notification = stop.Notification };
        try
        {
            var response = await CallAsync(definition, order, operationId + "-demote", authority);
            events.Record(OperationEvents.Ended(Order.Demote, definition.Name, response, failure: null));
        }
        catch (RpcException e)
        {
            LogNotDemoted(logger, definition.Name, e.Status.Detail);
        }
    }

    private async Task<ExecuteResult> RecordAsync(Order order, ResourceDefinition definition, ExecuteResponse response)
    {
        var resource = definition.Name;
        var reloadable = order is Order.Start or Order.MigrateFrom
            ? await knowledge.ReloadableOfAsync(definition.Agent)
            : [];
        var snapshot = tracker.Current;
        var leaves = snapshot.Find(Object.SpecOneofCase.Node, self.Node) is { Node.Leave: true };
        var (next, failure) = ResourceOutcome.Apply(
            local.Find(resource), definition, snapshot, order, response, leaves, self.BootId, time.GetUtcNow());
        if (order is Order.Start or Order.MigrateFrom && failure is null)
        {
            next.StartSequence = local.NextStartSequence();
            next.Reloadable.Clear();
            next.Reloadable.Add(reloadable);
        }
        local.Set(resource, next);
        if (order != Order.Probe || failure is not null)
            events.Record(OperationEvents.Ended(order, resource, response, failure));
        return new ExecuteResult(failure is null, failure?.Reason ?? "", response.Duration?.ToTimeSpan() ?? default);
    }

    /// <summary>Looks at a started resource; a failure is counted and told.</summary>
    /// <returns>Whether it was looked at: not when it is no longer started by then, or no driver answers.</returns>
    public async Task<bool> MonitorAsync(string resource, RecurringMonitor monitor, CancellationToken ct)
    {
        var turn = _turns.GetOrAdd(resource, _ => new Turn());
        await turn.WaitAsync(ct);
        try
        {
            var record = local.Find(resource);
            // What was moved away alive is no longer here, and that is no failure.
            if (record is not { State: RecordedState.Started, MigratedTo: "" }) return false;
            if (ResourceDefinition.Started(tracker.Current, vault, resource, record) is not { } definition) return false;
            ExecuteResponse response;
            try
            {
                var call = new AgentCall(ResourceAction.Monitor, Guid.NewGuid().ToString("N"), monitor.Timeout)
                {
                    Interval = monitor.Interval,
                    Depth = monitor.Depth,
                };
                response = await agents.CallAsync(definition, call, ct);
            }
            catch (RpcException e)
            {
                // The driver does not answer: that says nothing of the resource.
                LogMonitorUnanswered(logger, resource, e.Status.Detail);
                // Without a driver nothing is watched here, which its node's report says.
                if (e is not NoDriverException) Note(ResourceOutcome.Watched(record, answered: false, time.GetUtcNow()));
                return false;
            }
            record = Note(ResourceOutcome.Watched(record, answered: true, time.GetUtcNow()));
            var hasItsRole = definition.Cloned?.Promotable is null ||
                response.State == ResourceState.Promoted == record.Promoted;
            if (response.Outcome == Outcome.Ok && hasItsRole) return true;
            var snapshot = tracker.Current;
            var isManaged = snapshot.DeclarationOf(resource) is not { } declared || snapshot.IsManagedOn(declared, self.Node);
            var (next, failure) = ResourceOutcome.ApplyMonitor(record, response, isManaged, time.GetUtcNow());
            local.Set(resource, next);
            events.Record(OperationEvents.MonitorFailed(resource, failure));
            return true;

            ResourceRecord Note(ResourceRecord watched)
            {
                if (watched != record) local.Set(resource, watched);
                return watched;
            }
        }
        finally
        {
            turn.Release();
        }
    }

    private ResourceDefinition Define(ClusterSnapshot snapshot, string resource, Order order, ResourceRecord? record) =>
        (order is Order.Stop or Order.Demote
            ? ResourceDefinition.Started(snapshot, vault, resource, record)
            : ResourceDefinition.Declared(snapshot, vault, resource))
        ?? throw new RpcException(new Status(StatusCode.FailedPrecondition, $"resource {resource} is not declared"));

    private TimeSpan TimeoutOf(string resource, Order order) => OrderTimeouts.Of(tracker.Current, resource, order);
}
