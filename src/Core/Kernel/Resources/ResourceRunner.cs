using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Runs actions on this node's resources through their drivers, one at a time per resource. Each is recorded before it
/// begins, and again with what it led to.
/// </summary>
internal sealed partial class ResourceRunner(
    ResourceLocks locks, AgentCaller agents, UnansweredActionPolicy unanswered, ResourceAgentMetadata agentMetadata,
    ClusterTracker tracker, SecretVault vault, LocalResources local, LocalFiles files, NodeIdentity self,
    HiddenCopies hidden, HostClaims claims, EventRecorder events, TimeProvider time, ILogger<ResourceRunner> logger)
{
    /// <summary>Carries out an action of the leader to its end, whatever becomes of that leader.</summary>
    /// <param name="request">What to do.</param>
    /// <exception cref="RpcException">ABORTED: another node has become leader, nothing was begun. Otherwise no driver
    /// runs such agents or it did not answer, and what the resource does is recorded as not known.</exception>
    public Task<Node.V1.ExecuteResponse> ExecuteAsync(ExecuteRequest request) => locks.RunAsync(
        local.InstanceNameOf(request.Resource), () => RunAsync(request, isOfLeader: true),
        CancellationToken.None);

    /// <summary>Carries out an action that this node takes by itself, as for want of a quorum.</summary>
    /// <exception cref="RpcException">No driver runs such agents, or it did not answer.</exception>
    public Task<Node.V1.ExecuteResponse> ExecuteOwnAsync(ExecuteRequest request) => locks.RunAsync(
        local.InstanceNameOf(request.Resource),
        () => RunAsync(new(request) { OperationId = Guid.NewGuid().ToString("N") }, isOfLeader: false),
        CancellationToken.None);

    private async Task<Node.V1.ExecuteResponse> RunAsync(ExecuteRequest request, bool isOfLeader)
    {
        var (snapshot, resource) = (tracker.Current, request.Resource);
        if (snapshot.Renamed.NameOf(local.InstanceNameOf(resource)) is var name && name != resource)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, $"{resource} is named {name} now"));
        }

        var definition = Define(snapshot, request, isOfLeader);
        var fileError = await PutFilesAsync(request, snapshot);
        LogExecute(logger, request.Order, resource, request.Reason);
        if (request.Order is not (Order.Probe or Order.Notify or Order.Expect))
        {
            events.Record(OperationEvents.Started(request.Order, resource, request.Reason));
        }

        var learnt = agentMetadata.LearnAsync(definition.Agent, again: request.Order == Order.Stop && isOfLeader);
        // Nobody waits for the descriptions of a hundred agents before it is known what runs.
        if (request.Order is not (Order.Probe or Order.Notify))
        {
            await learnt;
        }

        var step = new Step(
            request, definition, isOfLeader, fileError, ActionTimeouts.OfUnfinished(RecordOf(resource)));
        if (request.Order == Order.Expect)
        {
            await BeginAsync(step);
            return new() { Succeeded = true, Duration = new Duration() };
        }
        (step, var response) = request.Order switch
        {
            Order.Probe => await ProbeAsync(step, snapshot),
            Order.Stop => (step, await StopAsync(step)),
            Order.Notify => (step, await CallAsync(step)),
            _ => (step, await ChangeAsync(step, () => CallAsync(step))),
        };
        return request.Order == Order.Notify
            ? Answer(response.Outcome == Outcome.Ok, response.Reason, response)
            : Record(step, response, snapshot);
    }

    /// <summary>
    /// Puts the resource's Files in place. Without them a start is refused before anything is recorded, so no stop
    /// follows that could fail. A probe continues, since only the agent knows whether the resource runs; the answer is
    /// then what it lacks.
    /// </summary>
    private async Task<string?> PutFilesAsync(ExecuteRequest request, ClusterSnapshot snapshot)
    {
        var needed = snapshot.FilesOf(request.Resource);
        if (request.Order == Order.Probe)
        {
            return await files.PutForLookAsync(needed, CancellationToken.None);
        }

        return request.Order is Order.Start or Order.Expect or Order.Reload
            && await files.PutAsync(needed, CancellationToken.None) is { } error
            ? throw new RpcException(new Status(StatusCode.FailedPrecondition, error))
            : null;
    }

    /// <summary>
    /// Looks for what was started here, then for what was started elsewhere, then for what is declared now.
    /// </summary>
    private async Task<(Step, ExecuteResponse)> ProbeAsync(Step probe, ClusterSnapshot began)
    {
        var resource = probe.Request.Resource;
        if (OwnRecordOf(resource) is { ExpectedFrom.Length: > 0 } expecting)
        {
            // From here on no migration to this node can begin, so what the agent sees stays true.
            await RecordAsync(probe.Request, expecting, new(ResourceOutcome.NotKnown(expecting)) { ExpectedFrom = "" });
        }

        var response = await FindAsync(probe);
        if (response.Outcome != Outcome.NotRunning)
        {
            return (probe, response);
        }

        // A start or stop that broke off may have left what no monitor sees.
        if (RecordOf(resource) is { Unfinished.Order: PendingOrder.Start or PendingOrder.Stop }
            && tracker.Current.IsManagedOn(resource, self.Node))
        {
            var stop = probe.Then(Order.Stop, "nobody saw the end of its last action");
            if (await StopAsync(stop) is { Outcome: not (Outcome.Ok or Outcome.NotRunning) } failed)
            {
                return (stop, failed);
            }
        }
        foreach (var earlier in EarlierDefinitions.Of(began, resource)
            .Select(record => ResourceDefinition.Started(began, vault, resource, record)!)
            .Where(earlier => earlier.Fingerprint != probe.Definition.Fingerprint))
        {
            var moved = probe.Then(Order.Probe, "it may have been moved here", $"{earlier.Fingerprint:x}");
            moved = moved with { Definition = earlier };
            var found = await FindAsync(moved);
            if (HiddenCopies.MayRun(found))
            {
                return (moved, found);
            }
        }

        if (ResourceDefinition.Declared(began, vault, resource) is not { } declared
            || declared.Fingerprint == probe.Definition.Fingerprint)
        {
            return (probe, response);
        }

        var again = probe.Then(Order.Probe, "it is declared otherwise now") with { Definition = declared };
        return (again, await FindAsync(again));
    }

    private Task<ExecuteResponse> StopAsync(Step stop) => ChangeAsync(stop, async () =>
    {
        var before = RecordOf(stop.Request.Resource)!;
        if (before.Promoted)
        {
            await DemoteAsync(stop.Then(Order.Demote, "it is stopped next"));
        }

        var response = await CallAsync(stop);
        if (response.Outcome != Outcome.TimedOut)
        {
            var probe = CallOf(stop, Order.Probe);
            var earlier = await hidden.FindEarlierAsync(stop.Definition, probe, CallOf(stop, Order.Stop));
            response = earlier is { Outcome: not (Outcome.Ok or Outcome.NotRunning) }
                ? earlier
                : await hidden.FindDeclaredAsync(stop.Definition, probe, CallOf(stop, Order.Stop))
                    ?? earlier ?? response;
        }

        return ResourceOutcome.NeverRan(before, response) &&
            await CallAsync(
                stop.Then(Order.Probe, "its agent refuses start and stop")) is { Outcome: Outcome.NotRunning } nothing
            ? nothing
            : response;
    });

    /// <summary>Probes with the present Files and, unless the node is in maintenance, with the earlier ones.</summary>
    private async Task<ExecuteResponse> FindAsync(Step probe)
    {
        var response = await CallAsync(probe);
        if (response.Outcome == Outcome.NotRunning && !tracker.Current.IsInMaintenance(self.Node))
        {
            response = await hidden.FindEarlierAsync(probe.Definition, CallOf(probe, Order.Probe)) ?? response;
        }

        return response.Outcome is Outcome.Ok or Outcome.TimedOut
            ? response
            : await hidden.FindDeclaredAsync(probe.Definition, CallOf(probe, Order.Probe)) ?? response;
    }

    private HiddenCopies.Call CallOf(Step step, Order kind) =>
        (definition, name) => CallAsync(step.Then(kind, step.Request.Reason, name) with { Definition = definition });

    /// <summary>No agent has to stop what is promoted. Whether this works or not, a stop follows.</summary>
    private async Task DemoteAsync(Step demote)
    {
        try
        {
            events.Record(
                OperationEvents.Ended(Order.Demote, demote.Request.Resource, await CallAsync(demote), failure: null));
        }
        catch (RpcException e)
        {
            LogNotDemoted(logger, demote.Request.Resource, e.Status.Detail);
        }
    }

    /// <summary>Records that an action begins, and carries it out.</summary>
    private async Task<ExecuteResponse> ChangeAsync(Step step, Func<Task<ExecuteResponse>> act)
    {
        var before = OwnRecordOf(step.Request.Resource);
        await BeginAsync(step);
        try
        {
            return await act();
        }
        catch (RpcException e)
        {
            var neverBegan = e is NoDriverException && before is { Promoted: false };
            local.Set(step.Request.Resource, neverBegan
                ? before!.Clone()
                : ResourceOutcome.NotKnown(RecordOf(step.Request.Resource)!));
            throw;
        }
    }

    /// <summary>
    /// Makes it known that an action is about to begin, unless another node has become leader: either the new leader
    /// sees it, or it does not happen. A node that acts by itself makes it known as soon as it can.
    /// </summary>
    private async Task BeginAsync(Step step)
    {
        var (request, before) = (step.Request, OwnRecordOf(step.Request.Resource));
        var timeout = TimeoutOf(step);
        if (request.Order == Order.Stop && before is { Promoted: true })
        {
            timeout += TimeoutOf(step.Then(Order.Demote, ""));
        }

        var began = ResourceOutcome.Begin(before, request, step.Definition, timeout);
        if (request.Order == Order.Stop)
        {
            MultipleActiveStop.Note(began, tracker.Current, request.Resource, self, time);
        }

        if (!step.IsOfLeader)
        {
            local.Set(request.Resource, began);
            return;
        }
        await RecordAsync(request, before, began);
        claims.Save(tracker.Current, step.Definition.InstanceName, before ?? new());
        claims.Save(tracker.Current, step.Definition.InstanceName, began);
    }

    private async Task RecordAsync(ExecuteRequest request, ResourceRecord? before, ResourceRecord began)
    {
        Status? refusal;
        try
        {
            refusal = await local.BeginAsync(request, began);
        }
        catch (RpcException)
        {
            // Whether the store has it is not known; this overrides it as soon as the store takes anything.
            local.Set(request.Resource, before?.Clone() ?? new ResourceRecord());
            throw;
        }
        if (refusal is { } status)
        {
            throw new RpcException(status);
        }
    }

    private async Task<ExecuteResponse> CallAsync(Step step)
    {
        var request = step.Request;
        var call = new Driver.V1.ExecuteRequest
        {
            Action = ActionKindMap.Of(request.Order).Action,
            OperationId = request.OperationId,
            Timeout = TimeoutOf(step).ToDuration(),
            Token = step.IsOfLeader ? new FencingToken { Term = request.Term, Step = request.Step } : null,
            PeerNode = request.Peer,
            Meta = { request.Notification },
        };
        try
        {
            return ResourceOutcome.WithoutFile(
                request.Order, step.FileError,
                await agents.CallAsync(step.Definition, call, step.Wait, CancellationToken.None));
        }
        catch (RpcException e) when (unanswered.EndOf(step.Definition.Agent, step.Request.Order, e) is { } end)
        {
            return end;
        }
    }

    private Node.V1.ExecuteResponse Record(Step step, ExecuteResponse response, ClusterSnapshot began)
    {
        var (resource, kind) = (step.Request.Resource, step.Request.Order);
        var (next, failure) = ResourceOutcome.Apply(
            RecordOf(resource), step.Definition, kind, response,
            ActionContext.Of(began, tracker.Current, resource, self, time));
        if (kind is Order.Start or Order.MigrateFrom && failure is null)
        {
            next.StartSequence = local.NextStartSequence();
            next.Reloadable.Clear();
            next.Reloadable.Add(agentMetadata.ReloadableOf(step.Definition.Agent));
        }

        local.SetUnflushed(resource, next);
        if (step.IsOfLeader)
        {
            claims.Save(began, step.Definition.InstanceName, next);
        }

        // That a probe found nothing is written before the leader gets its answer, with other such results.
        if (!(step.IsOfLeader && kind == Order.Probe && next.State == RecordedState.Stopped))
        {
            local.FlushSoon();
        }

        if (kind != Order.Probe || failure is not null)
        {
            events.Record(OperationEvents.Ended(kind, resource, response, failure));
        }

        return Answer(failure is null, failure?.Reason ?? "", response);
    }

    private static Node.V1.ExecuteResponse Answer(bool succeeded, string reason, ExecuteResponse response) =>
        new() { Succeeded = succeeded, Reason = reason, Duration = response.Duration ?? new Duration() };

    /// <summary>
    /// A start, a reload and what an operator tries out take the declared definition; all else the one that runs.
    /// </summary>
    private ResourceDefinition Define(ClusterSnapshot snapshot, ExecuteRequest request, bool isOfLeader) =>
        (request.Order, isOfLeader) switch
        {
            (Order.Start or Order.Reload, _) or (Order.Notify, false) =>
                ResourceDefinition.Declared(snapshot, vault, request.Resource),
            (Order.Expect, _) => ResourceDefinition.Started(
                snapshot, vault, request.Resource,
                snapshot.Resources.GetValueOrDefault(new ResourceOnNode(request.Peer, request.Resource))),
            _ => ResourceDefinition.Started(snapshot, vault, request.Resource, RecordOf(request.Resource)),
        }
        ?? throw new RpcException(
            new Status(StatusCode.FailedPrecondition, $"resource {request.Resource} is not declared"));

    private ResourceRecord? RecordOf(string resource) =>
        ResourceOutcome.Inherited(local.Find(resource), self, tracker.Current.DeclarationOf(resource) is not null);

    /// <summary>
    /// The record as this core may sign it before an agent has answered: what an earlier one saw is not known.
    /// </summary>
    private ResourceRecord? OwnRecordOf(string resource) =>
        RecordOf(resource) is { } record ? record.Incarnation == self.Incarnation ? record
            : ResourceOutcome.NotKnown(record) : null;

    private TimeSpan TimeoutOf(Step step) => ActionTimeouts.Of(
        tracker.Current, step.Request.Resource, step.Request.Order, RecordOf(step.Request.Resource),
        agentMetadata.AdviceOf(step.Definition.Agent, step.Request.Order));

    /// <summary>One call of an agent within an action.</summary>
    /// <param name="Wait">How long it may have to wait for an action whose end nobody saw.</param>
    private sealed record Step(
        ExecuteRequest Request, ResourceDefinition Definition, bool IsOfLeader, string? FileError, TimeSpan Wait)
    {
        public Step Then(Order kind, string reason, string? name = null) => this with
        {
            Request = new(Request)
            {
                Order = kind,
                Reason = reason,
                OperationId = $"{Request.OperationId}-{name ?? ResourceOutcome.Name(kind)}",
            },
        };
    }
}
