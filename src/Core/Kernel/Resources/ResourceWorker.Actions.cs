using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>Actions and probes. An action is recorded before it begins, and again with its result.</summary>
internal sealed partial class ResourceWorker
{
    /// <summary>Carries out an action of the leader, or one that this node takes by itself.</summary>
    /// <exception cref="RpcException">It was refused and nothing has begun; or no driver answered, and the state is
    /// recorded as unknown.</exception>
    public Task<Node.V1.ExecuteResponse> ExecuteAsync(ExecuteRequest request, bool isOfLeader) =>
        HandleAsync(() => RunAsync(request, isOfLeader));

    private async Task<Node.V1.ExecuteResponse> RunAsync(ExecuteRequest request, bool isOfLeader)
    {
        if (Name != request.Resource)
        {
            throw new RpcException(
                new Status(StatusCode.FailedPrecondition, $"{request.Resource} is named {Name} now"));
        }

        var step = await runner.PrepareAsync(request, Record, isOfLeader);
        _monitorsResumeAt = MonitorPolicy.PrecedesAction(request, self.Node)
            ? time.Uptime() + runner.TimeoutOf(step)
            : TimeSpan.Zero;
        switch (request.Order)
        {
            case Order.Expect:
                await BeginAsync(step);
                return Answer(failure: null, new ExecuteResponse());
            case Order.Notify:
                var response = await runner.CallAsync(step);
                return new(Answer(response.Reason, response)) { Succeeded = response.Outcome == Outcome.Ok };
            case Order.Probe:
                return await ProbeAsync(step);
            default:
                return End(step, await ChangeAsync(step));
        }
    }

    private async Task<Node.V1.ExecuteResponse> ProbeAsync(ActionStep probe)
    {
        if (Record.ExpectedFrom.Length > 0)
        {
            // From here on no migration to this node can begin, so what the agent sees stays true.
            await ClaimAsync(probe, InstanceState.Of(Record).StopExpecting().AppliedTo(Record));
        }

        var hasFailed = Claims.NeedsStop(Record, self.BootId) && tracker.Current.IsManagedOn(Name, self.Node);
        if (KnownWithoutAgent(probe, hasFailed) is { } known)
        {
            Write(known);
            return Answer(failure: null, new ExecuteResponse());
        }

        var response = await runner.FindAsync(probe);
        if (response.Outcome != Outcome.NotRunning)
        {
            return End(probe, response);
        }

        // A failure, or a start or stop that broke off, may have left what no monitor sees.
        if ((hasFailed || Record.Unfinished?.Order is PendingOrder.Start or PendingOrder.Stop)
            && tracker.Current.IsManagedOn(Name, self.Node))
        {
            var stop = probe.Then(Order.Stop);
            var stopped = await ChangeAsync(stop);
            if (stopped.Outcome is not (Outcome.Ok or Outcome.NotRunning))
            {
                return End(stop, stopped);
            }
        }

        var (last, found) = await runner.FindOtherAsync(probe) ?? (probe, response);
        return End(last, found);
    }

    /// <summary>The result of a probe that no answer of the agent could change; otherwise null.</summary>
    private ResourceRecord? KnownWithoutAgent(ActionStep probe, bool hasFailed)
    {
        var began = probe.Began;
        var isDeleted = began.Find(V1.Object.SpecOneofCase.Resource, InstanceNames.ResourceOf(Name)) is null;
        if (isDeleted && Claims.IsRefused(Record))
        {
            return ResourceOutcome.ConfirmedStopped(Record, ActionContext.Of(began, began, instance, self, time));
        }

        // A restart of the core repairs nothing, so a failure and its block stand.
        var isOnlyRestarted = Own is null && !Refreshes.IsDue(began, new(self.Node, Name), Record);
        return hasFailed && isOnlyRestarted && Record is { Unfinished: null, MigratedTo: "" } ? Record : null;
    }

    private async Task<ExecuteResponse> ChangeAsync(ActionStep step)
    {
        var before = Unanswered();
        await BeginAsync(step);
        try
        {
            return await (step.Kind switch
            {
                Order.Stop => runner.StopAsync(step, Record),
                Order.Demote => runner.DemoteAsync(step),
                _ => runner.CallAsync(step),
            });
        }
        catch (NoDriverException) when (!before.Promoted)
        {
            Write(before);
            throw;
        }
    }

    /// <summary>A node that acts by itself has no store to ask, and writes its record when it can.</summary>
    private async Task BeginAsync(ActionStep step)
    {
        var timeout = runner.TimeoutOf(step);
        if (step.Kind == Order.Stop && Record.Promoted)
        {
            timeout += runner.TimeoutOf(step.Then(Order.Demote));
        }

        var begun = ResourceOutcome.Begin(Unanswered(), step.Request, step.Definition, timeout);
        if (step.Kind == Order.Stop)
        {
            MultipleActiveStop.Count(begun, tracker.Current, Name, self, time);
        }

        if (step.IsOfLeader)
        {
            await ClaimAsync(step, begun);
        }
        else
        {
            Write(begun);
        }
    }

    /// <summary>Records a beginning in the store, if the claims allow it, and then on this host.</summary>
    private async Task ClaimAsync(ActionStep step, ResourceRecord begun)
    {
        // A stop from before this core's report has left its claim on the host, with the secrets of that copy.
        await SaveClaimAsync(step.Began);
        var before = Unanswered();
        Status? refusal;
        try
        {
            refusal = await local.BeginAsync(instance, step.Request, begun);
        }
        catch (RpcException)
        {
            // The store may have the beginning. This overwrites it as soon as the store takes anything.
            Write(before);
            throw;
        }

        if (refusal is { } status)
        {
            throw new RpcException(status);
        }

        ScheduleMonitors();
        await SaveClaimAsync(step.Began);
    }

    private Node.V1.ExecuteResponse End(ActionStep step, ExecuteResponse response)
    {
        var (next, failure) = ResourceOutcome.Apply(
            Record, step.Definition, step.Kind, response,
            ActionContext.Of(step.Began, tracker.Current, instance, self, time));
        if (step.Kind is Order.Start or Order.MigrateFrom && failure is null)
        {
            next.StartSequence = local.NextStartSequence();
            next.Reloadable.Clear();
            next.Reloadable.Add(runner.ReloadableOf(step));
        }

        // That a probe found nothing is written before the leader gets its answer, with other such results.
        Write(next, flush: step.Kind != Order.Probe || next.State != RecordedState.Stopped);
        if (step.Kind != Order.Probe || failure is not null)
        {
            events.Record(OperationEvents.Ended(step.Kind, step.Request.Resource, response, failure));
        }

        return Answer(failure?.Reason, response);
    }

    /// <summary>What this core may record before an agent has answered: what an earlier core saw is unknown.</summary>
    private ResourceRecord Unanswered() => Own?.Clone() ?? ResourceOutcome.NotKnown(Record);

    private static Node.V1.ExecuteResponse Answer(string? failure, ExecuteResponse response) =>
        new() { Succeeded = failure is null, Reason = failure ?? "", Duration = response.Duration ?? new Duration() };
}
