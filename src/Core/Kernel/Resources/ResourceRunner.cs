using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>Makes the calls of an agent that an action or a monitor consists of. It writes no record.</summary>
internal sealed partial class ResourceRunner(
    AgentCaller agents, UnansweredActionPolicy unanswered, ResourceAgentMetadata metadata, HiddenCopies hidden,
    LocalFiles files, ClusterTracker tracker, SecretVault vault, NodeIdentity self, EventRecorder events,
    ILogger<ResourceRunner> logger)
{
    /// <summary>Chooses the definition for an action, and puts its Files in place.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is not declared, or a start lacks a File.</exception>
    public async Task<ActionStep> PrepareAsync(ExecuteRequest request, ResourceRecord record, bool isOfLeader)
    {
        var snapshot = tracker.Current;
        var resource = request.Resource;
        var definition = (request.Order, isOfLeader) switch
        {
            (Order.Start or Order.Reload, _) or (Order.Notify, false) =>
                ResourceDefinition.Declared(snapshot, vault, resource),
            (Order.Expect, _) => ResourceDefinition.Started(
                snapshot, vault, resource, snapshot.Resources.GetValueOrDefault(new(request.Peer, resource))),
            _ => ResourceDefinition.Started(snapshot, vault, resource, record),
        } ?? throw new RpcException(new Status(StatusCode.FailedPrecondition, $"resource {resource} is not declared"));
        var fileError = request.Order switch
        {
            Order.Probe => await files.PutForProbeAsync(snapshot.FilesOf(resource), default),
            Order.Start or Order.Expect or Order.Reload => await files.PutAsync(snapshot.FilesOf(resource), default),
            _ => null,
        };

        // Nothing is recorded yet, so no stop follows that could fail. A probe continues: the resource may be running.
        if (fileError is not null && request.Order != Order.Probe)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, fileError));
        }

        LogExecute(logger, request.Order, resource, request.Reason);
        if (request.Order is not (Order.Probe or Order.Notify or Order.Expect))
        {
            events.Record(OperationEvents.Started(request.Order, resource, request.Reason));
        }

        // A probe does not wait for the descriptions of a hundred agents.
        var fetched = metadata.FetchAsync(definition.Agent, again: request.Order == Order.Stop && isOfLeader);
        if (request.Order is not (Order.Probe or Order.Notify))
        {
            await fetched;
        }

        return new ActionStep(request, definition, isOfLeader, snapshot, record, fileError);
    }

    /// <summary>Probes for one definition. Earlier Files are not put back on a node in maintenance.</summary>
    public async Task<ExecuteResponse> FindAsync(ActionStep probe)
    {
        if (WouldFindPredecessor(probe))
        {
            return new ExecuteResponse { Outcome = Outcome.NotRunning, State = ResourceState.Stopped };
        }

        var response = await CallAsync(probe);
        if (response.Outcome == Outcome.NotRunning && !tracker.Current.IsInMaintenance(self.Node))
        {
            response = await hidden.FindEarlierAsync(probe.Definition, CallOf(probe, Order.Probe)) ?? response;
        }

        return await OrWithStandInsAsync(response, probe.Definition, CallOf(probe, Order.Probe));
    }

    /// <summary>
    /// After a probe has found nothing, probes for what was started elsewhere and then for what is declared now.
    /// Returns null where the first result stands.
    /// </summary>
    public async Task<(ActionStep, ExecuteResponse)?> FindOtherAsync(ActionStep probe)
    {
        var resource = probe.Request.Resource;
        foreach (var earlier in EarlierDefinitions.Of(probe.Began, resource)
            .Select(record => ResourceDefinition.Started(probe.Began, vault, resource, record)!)
            .Where(earlier => earlier.Fingerprint != probe.Definition.Fingerprint))
        {
            var moved = probe.Then(Order.Probe, $"{earlier.Fingerprint:x}", earlier);
            var found = await FindAsync(moved);
            if (HiddenCopies.MayRun(found))
            {
                return (moved, found);
            }
        }

        var declared = probe.Then(Order.Probe, "declared", ResourceDefinition.Declared(probe.Began, vault, resource));
        return declared.Definition.Fingerprint == probe.Definition.Fingerprint
            ? null
            : (declared, await FindAsync(declared));
    }

    /// <summary>
    /// Finds the declared version running where the agent refuses the one that was started, as after an upgrade by
    /// hand. Nothing could stop the old one any more, and the node keeps its claim.
    /// </summary>
    public async Task<(ActionStep, ExecuteResponse)?> FindReplacementAsync(ActionStep probe, ExecuteResponse old)
    {
        if (old is not { Outcome: Outcome.FailedHere or Outcome.FailedEverywhere, ExitCode: not 0 }
            || ResourceDefinition.Declared(probe.Began, vault, probe.Request.Resource) is not { } definition
            || definition.Digest == probe.Definition.Digest)
        {
            return null;
        }

        var declared = probe.Then(Order.Probe, "declared", definition);
        return await FindAsync(declared) is { Outcome: Outcome.Ok } found ? (declared, found) : null;
    }

    /// <summary>An agent that does not see the copy with today's Files and secret values has demoted nothing.</summary>
    public async Task<ExecuteResponse> DemoteAsync(ActionStep demote)
    {
        var response = await CallAsync(demote);
        return response.Outcome == Outcome.Ok
            && await hidden.FindEarlierAsync(demote.Definition, CallOf(demote, Order.Probe))
                is { State: ResourceState.Promoted } earlier
            ? new ExecuteResponse(earlier)
            {
                Outcome = Outcome.Failed,
                Reason = "it is still promoted with the Files or secret values that it was started with",
            }
            : response;
    }

    public async Task<ExecuteResponse> StopAsync(ActionStep stop, ResourceRecord record)
    {
        // Without a quorum, a file that was repaired by hand is left alone.
        if (stop.IsOfLeader)
        {
            await files.PutForStopAsync(stop.Began.FilesOf(stop.Request.Resource));
        }

        if (record.Promoted)
        {
            await DemoteBeforeStopAsync(stop.Then(Order.Demote));
        }

        var response = await CallAsync(stop);
        if (response.Outcome == Outcome.TimedOut)
        {
            return response;
        }

        var probe = CallOf(stop, Order.Probe);
        var earlier = await hidden.FindEarlierAsync(stop.Definition, probe, CallOf(stop, Order.Stop));
        if (earlier is { Outcome: not (Outcome.Ok or Outcome.NotRunning) })
        {
            return earlier;
        }

        var other = await hidden.FindDeclaredAsync(stop.Definition, probe, CallOf(stop, Order.Stop)) ?? earlier;
        if (other is null && response.Outcome is not (Outcome.Ok or Outcome.NotRunning)
            && await files.WithStandInsAsync(stop.Definition) is { } standIn)
        {
            response = await CallAsync(stop.Then(Order.Stop, "stand-in-stop", standIn));
        }

        if (other is not null || !ResourceOutcome.IsRefusedLikeItsStart(record, response))
        {
            return other ?? response;
        }

        var found = await CallAsync(stop.Then(Order.Probe));
        return found is { Outcome: Outcome.NotRunning, State: not ResourceState.Failed } ? found : response;
    }

    public async Task<(ResourceDefinition, ExecuteResponse)> MonitorAsync(
        string resource, ResourceRecord record, RecurringMonitor monitor, CancellationToken ct,
        CancellationToken givesWay)
    {
        var started = ResourceDefinition.Started(tracker.Current, vault, resource, record)!;
        var timeout = ActionTimeouts.WithAdvice(
            tracker.Current, resource, Order.Probe, monitor.Timeout, metadata.AdviceOf(started.Agent, Order.Probe));
        var role = !started.IsPromotable ? null : record.Promoted ? "Promoted" : "Unpromoted";
        var response = await OrWithStandInsAsync(await RunAsync(started, ""), started, RunAsync);
        // Until its restart, a service still has the port that it was started with.
        return response.Outcome is not (Outcome.Ok or Outcome.TimedOut)
            && await hidden.WithEarlierFilesAsync(started) is { } earlier
            && await RunAsync(earlier, "") is { Outcome: Outcome.Ok } found
                ? (started, found)
                : (started, response);

        Task<ExecuteResponse> RunAsync(ResourceDefinition definition, string name) =>
            agents.CallAsync(definition, MonitorCalls.Of(monitor, timeout, role), TimeSpan.Zero, ct, givesWay);
    }

    /// <exception cref="RpcException">No driver answered, and the action has no result yet.</exception>
    public async Task<ExecuteResponse> CallAsync(ActionStep step)
    {
        var request = step.Request;
        var call = new Driver.V1.ExecuteRequest
        {
            Action = ActionKindMap.Of(step.Kind).Action,
            OperationId = request.OperationId,
            Timeout = TimeoutOf(step).ToDuration(),
            Token = step.IsOfLeader || step.Kind is Order.Start or Order.Reload
                ? new FencingToken { Term = request.Term, Step = request.Step }
                : null,
            PeerNode = request.Peer,
            Meta = { request.Notification },
        };
        // The driver learns this way that an operator has confirmed a failed stop.
        if (step.Kind == Order.Probe && step.Before.Agent.Length == 0)
        {
            call.Meta["is-claimed"] = "false";
        }

        try
        {
            var wait = ActionTimeouts.OfUnfinished(step.Before);
            var response = await agents.CallAsync(step.Definition, call, wait, CancellationToken.None);
            return ResourceOutcome.WithoutFile(step.Kind, step.FileError, response);
        }
        catch (RpcException e) when (unanswered.EndOf(step, e) is { } end)
        {
            return end;
        }
    }

    public TimeSpan TimeoutOf(ActionStep step) => ActionTimeouts.Of(
        tracker.Current, step.Request.Resource, step.Kind, step.Before,
        metadata.AdviceOf(step.Definition.Agent, step.Kind));

    public IEnumerable<string> ReloadableOf(ActionStep step) => metadata.ReloadableOf(step.Definition.Agent);

    /// <summary>The predecessor's claim keeps this resource from starting anywhere until it has stopped.</summary>
    private bool WouldFindPredecessor(ActionStep probe)
    {
        var sought = probe.Definition.Fingerprint;
        var isOwnClaim = probe.Before.Agent.Length > 0 && Claims.FingerprintOf(probe.Before) == sought;
        return !isOwnClaim && probe.Began.DeclarationOf(probe.Request.Resource) is { } declared
            && probe.Began.FingerprintOf(declared) == sought
            && new Predecessors(probe.Began, declared).Occupy(self.Node);
    }

    private async Task<ExecuteResponse> OrWithStandInsAsync(
        ExecuteResponse response, ResourceDefinition definition, HiddenCopies.Call probe) =>
        response.Outcome is Outcome.Ok or Outcome.TimedOut
            ? response
            : await hidden.FindDeclaredAsync(definition, probe) ?? response;

    private HiddenCopies.Call CallOf(ActionStep step, Order kind) =>
        (definition, name) => CallAsync(step.Then(kind, name, definition));

    /// <summary>No agent has to stop what is promoted. Whether this works or not, a stop follows.</summary>
    private async Task DemoteBeforeStopAsync(ActionStep demote)
    {
        try
        {
            var response = await CallAsync(demote);
            if (response.Outcome == Outcome.Ok)
            {
                events.Record(OperationEvents.Ended(Order.Demote, demote.Request.Resource, response, failure: null));
            }
            else
            {
                LogNotDemoted(logger, demote.Request.Resource, response.Reason);
            }
        }
        catch (RpcException e)
        {
            LogNotDemoted(logger, demote.Request.Resource, e.Status.Detail);
        }
    }

    [LoggerMessage(1310, LogLevel.Information, "{Order} {Resource}: {Reason}", EventName = "OperationStarted")]
    private static partial void LogExecute(ILogger logger, Order order, string resource, string reason);

    [LoggerMessage(1312, LogLevel.Warning, "{Resource} could not be demoted before its stop: {Reason}",
        EventName = "NotDemoted")]
    private static partial void LogNotDemoted(ILogger logger, string resource, string reason);
}
