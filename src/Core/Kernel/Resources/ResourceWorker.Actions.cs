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
    private const ulong RaisedStep = 1UL << 62;

    private (ulong Term, ulong Step) _lastToken;

    /// <summary>The term in which the steps continue above those that an earlier core has passed on.</summary>
    private ulong? _raisedTerm;

    /// <summary>Carries out an action of the leader, or one that this node takes by itself.</summary>
    /// <exception cref="RpcException">It was refused and nothing has begun; or no driver answered, and the state is
    /// recorded as unknown.</exception>
    public Task<Node.V1.ExecuteResponse> ExecuteAsync(ExecuteRequest request, bool isOfLeader) =>
        ActAsync(() => RunAsync(request, isOfLeader));

    /// <summary>Carries out an action of this node, unless its reason has gone while it waited for its turn.</summary>
    public Task<Node.V1.ExecuteResponse?> ExecuteIfAsync(ExecuteRequest request, Func<bool> isWanted) =>
        ActAsync(async () => isWanted() ? await RunAsync(request, isOfLeader: false) : null);

    /// <summary>Stops or starts a claimed instance without a leader. Returns whether that was done.</summary>
    public Task<bool> RunKeepingClaimAsync(Order order, ulong term, Func<bool> isWanted) => ActAsync(async () =>
    {
        if (!isWanted() || Own is not { Agent.Length: > 0 } claim || !Claims.IsMade(claim))
        {
            return false;
        }

        var request = OwnRequest(
            order, term, "it or one of its dependencies has failed, and is restarted in place without a quorum");
        var step = await runner.PrepareAsync(request, Record, isOfLeader: false);
        var response = await ChangeAsync(step);
        if (order != Order.Stop || response.Outcome is not (Outcome.Ok or Outcome.NotRunning))
        {
            return End(step, response).Succeeded;
        }

        Write(ResourceOutcome.NotKnown(claim), ClaimEvent.Stopped);
        return true;
    });

    private ExecuteRequest OwnRequest(Order order, ulong term, string reason)
    {
        if (_lastToken.Term == 0)
        {
            _raisedTerm = term;
            _lastToken = (term, RaisedStep);
        }

        return new ExecuteRequest
        {
            Resource = Name,
            Order = order,
            Reason = reason,
            OperationId = $"{Guid.NewGuid():N}",
            // A start needs a token. This one is neither outdated, nor does it outdate the next of a leader.
            Term = term,
            Step = _lastToken.Term == term ? _lastToken.Step : 0,
        };
    }

    /// <summary>Handles an action. A monitor before it gives way, unless it has begun.</summary>
    private Task<T> ActAsync<T>(Func<Task<T>> action)
    {
        _actionArrived.Cancel();
        return HandleAsync(() =>
        {
            _actionArrived = new();
            return action();
        });
    }

    private async Task<Node.V1.ExecuteResponse> RunAsync(ExecuteRequest request, bool isOfLeader)
    {
        request = request.Term == _raisedTerm ? new(request) { Step = RaisedStep + request.Step } : request;
        _lastToken = new[] { _lastToken, (request.Term, request.Step) }.Max();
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
                return new(Answer(response.Reason, response))
                {
                    Succeeded = response.Outcome == Outcome.Ok,
                    Results = { response.Results },
                };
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

        var hasFailed = !ClaimRules.IsReleasedBy(ClaimEvent.NotFound, Record, self.BootId)
            && tracker.Current.IsManagedOn(Name, self.Node);
        if (TryAnswerWithoutAgent(probe, hasFailed))
        {
            return Answer(failure: null, new ExecuteResponse());
        }

        var response = await runner.FindAsync(probe);
        if (probe.Request.OnlyIfRunning && response.Outcome != Outcome.Ok)
        {
            return Answer(failure: null, response);
        }

        if (response.Outcome == Outcome.NotRunning)
        {
            return await EndNotFoundAsync(probe, response, hasFailed);
        }

        var replacement = hasFailed ? null : await runner.FindReplacementAsync(probe, response);
        var (last, found) = replacement ?? (probe, response);
        return End(last, found);
    }

    private async Task<Node.V1.ExecuteResponse> EndNotFoundAsync(
        ActionStep probe, ExecuteResponse response, bool hasFailed)
    {
        // A failure, or a start or stop that broke off, may have left what no monitor sees.
        var needsStop = (hasFailed || response.State == ResourceState.Failed
                || Record.Unfinished?.Order is PendingOrder.Start or PendingOrder.Stop)
            && tracker.Current.IsManagedOn(Name, self.Node);
        if (needsStop)
        {
            var stop = probe.Then(Order.Stop);
            var stopped = await ChangeAsync(stop);
            if (stopped.Outcome is not (Outcome.Ok or Outcome.NotRunning))
            {
                return End(stop, stopped);
            }
        }
        else if (response.State == ResourceState.Failed)
        {
            // It is not managed, so no stop can settle what the driver doubts.
            return End(probe, new(response) { Outcome = Outcome.Failed });
        }

        var (last, found) = await runner.FindOtherAsync(probe) ?? (probe, response);
        return End(last, found, isAfterStop: needsStop);
    }

    /// <summary>Records the result of a probe if no answer of the agent could change it.</summary>
    private bool TryAnswerWithoutAgent(ActionStep probe, bool hasFailed)
    {
        var began = probe.Began;
        var isDeleted = began.Find(V1.Object.SpecOneofCase.Resource, InstanceNames.ResourceOf(Name)) is null;
        if (isDeleted && ClaimRules.StateOf(Record) == ClaimState.Refused)
        {
            var now = ActionContext.Of(began, began, instance, self, time);
            Write(ResourceOutcome.ConfirmedStopped(Record, now), ClaimEvent.Deleted);
            return true;
        }

        // A restart of the core repairs nothing, so a failure and its block stand.
        var isOnlyRestarted = Own is null && !Refreshes.IsDue(began, new(self.Node, Name), Record);
        var stands = hasFailed && isOnlyRestarted && Record is { Unfinished: null, MigratedTo: "" };
        if (stands)
        {
            Write(Record);
        }

        return stands;
    }

    private async Task<ExecuteResponse> ChangeAsync(ActionStep step)
    {
        var before = Unanswered();
        await BeginAsync(step);
        try
        {
            return await (step.Kind switch
            {
                Order.Stop => StopWithinTimeoutAsync(step),
                Order.Demote => runner.DemoteAsync(step),
                _ => runner.CallAsync(step),
            });
        }
        catch (NotBegunException) when (!before.Promoted)
        {
            Write(before, ClaimEvent.NeverBegan);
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
        ClaimRules.AssertBeginning(step.Kind, begun);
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
            Write(before, ClaimEvent.NeverBegan);
            throw;
        }

        if (refusal is { } status)
        {
            throw new RpcException(status);
        }

        ScheduleMonitors();
        await SaveClaimAsync(step.Began);
    }

    private Node.V1.ExecuteResponse End(ActionStep step, ExecuteResponse response, bool isAfterStop = false)
    {
        var now = ActionContext.Of(step.Began, tracker.Current, instance, self, time);
        var (next, failure) = ResourceOutcome.Apply(Record, step.Definition, step.Kind, response, now);
        if (step.Kind is Order.Start or Order.MigrateFrom && failure is null)
        {
            next.StartSequence = local.NextStartSequence();
            next.Reloadable.Clear();
            next.Reloadable.Add(runner.ReloadableOf(step));
        }

        var cause = step.Kind switch
        {
            Order.Stop => ClaimEvent.Stopped,
            Order.Probe when isAfterStop => ClaimEvent.Stopped,
            Order.Probe => now.IsManaged ? ClaimEvent.NotFound : ClaimEvent.NotFoundUnmanaged,
            _ when UnansweredActionPolicy.NeverBegan(response) => ClaimEvent.NeverBegan,
            _ => ClaimEvent.Other,
        };

        // That a probe found nothing is written before the leader gets its answer, with other such results.
        Write(next, cause, flush: step.Kind != Order.Probe || next.State != RecordedState.Stopped);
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
