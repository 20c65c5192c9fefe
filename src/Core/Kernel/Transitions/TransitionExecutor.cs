using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Transitions.Notifications;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Order = Microkernel.Node.V1.Order;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Dispatches the actions of a plan whose predecessors are done. An action that waits for another is dispatched only by
/// a later plan, so that it follows from the actual state, never from an expected one.
/// </summary>
internal sealed partial class TransitionExecutor(
    ActionDispatcher dispatcher, CloneNotifier notifier, FencingCoordinator fencing, TransitionPublisher publisher,
    PlanFaults faults, LeaderToken leader, IQuorum quorum, NodeIdentity self, KernelContext context,
    FencingRecorder fencings, MemberRecorder members, DepartedNodes departed, InternalErrors errors, TimeProvider time,
    ILogger<TransitionExecutor> logger)
{
    private static readonly Dictionary<string, string> NoLists = [];

    private readonly ActionBackOff _backOff = new(time);
    private IReadOnlyList<PlannedAction> _planned = [];
    private ActionBacklog? _backlog;

    /// <summary>An action ended, or may be tried again.</summary>
    public event Action? Progressed;

    /// <summary>
    /// What could not be dispatched now if it were planned. The plan is made with these, and so shows them.
    /// </summary>
    public HashSet<Hold> Holds(ClusterSnapshot snapshot)
    {
        var holds = _backOff.Waiting(snapshot).Select(key =>
            new Hold(key.Kind, key.Node, key.Resource,
                "its last action could not be carried out, and is repeated after a pause")).ToHashSet();
        var answering = snapshot.Members.Keys.Where(other => other != self.Node && quorum.Votes(other)
            && quorum.SinceAnswer(other) < 2 * snapshot.Cluster.HeartbeatTimeout).ToList();
        foreach (var node in snapshot.Members.Keys)
        {
            if (AgainstFencing(node, snapshot, answering) is { } reason)
            {
                holds.Add(new Hold(ActionKind.Fence, node, "", reason));
            }
        }

        return holds;
    }

    /// <summary>Dispatches what can be dispatched now and what its node has room for.</summary>
    /// <param name="plan">What is to be done.</param>
    /// <param name="snapshot">The store that it was planned from.</param>
    /// <param name="dispatched">
    /// What was under way just before that. The plan may still have an action that has ended since.
    /// </param>
    /// <param name="ct">Ends with the leadership.</param>
    public void Dispatch(
        Plan plan, ClusterSnapshot snapshot, IReadOnlySet<ActionKey> dispatched, CancellationToken ct)
    {
        _planned = plan.Actions;
        var ready = plan.Actions.Where(action => action.IsReady && !dispatched.Contains(ActionKey.Of(action))
            && !_backOff.Holds(ActionKey.Of(action), snapshot));
        // An action that a clone is notified of runs on all of its instances at once.
        var accompanied = ready.ToLookup(action => CloneNotifier.Concerns(snapshot, action));
        var begun = Begin(accompanied[false], snapshot, ct);
        _backlog = begun.Count < accompanied[false].Count()
            ? new ActionBacklog(plan, snapshot, accompanied[false], [.. dispatched, .. begun], time)
            : null;
        foreach (var ended in dispatched.Except(publisher.UnderWayKeys))
        {
            _backlog?.Ended(ended);
        }

        var ofClones = accompanied[true].ToLookup(action => InstanceNames.ResourceOf(action.Resource));
        foreach (var change in notifier.Follow(plan, snapshot))
        {
            if (change.Losses.Count > 0)
            {
                context.Spawn(
                    WakeAfterAsync(notifier.AccompanyAsync(change, change.Losses, _ => Task.CompletedTask, ct)));
            }
            else if (ofClones.Contains(change.Resource))
            {
                Accompany(change, [.. ofClones[change.Resource]], snapshot, ct);
            }
        }
    }

    /// <summary>Dispatches more of the last plan, if it still holds. Returns whether no new one is needed.</summary>
    public bool Continue(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_backlog is not { } backlog || !backlog.Follow(snapshot))
        {
            _backlog = null;
            return false;
        }

        // What has become ready may be more urgent than the backlog, and must find room.
        if (backlog.NeedsPlan)
        {
            return false;
        }

        backlog.Sent(Begin(backlog.TakeCandidates(), snapshot, ct));
        return publisher.IsAnythingUnderWay;
    }

    private HashSet<ActionKey> Begin(IEnumerable<PlannedAction> ready, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var underWay = publisher.UnderWayKeys;
        var selected = ActionSelector.Next(ready, snapshot, underWay, dispatcher.LimitOf, dispatcher.ProbeLimitOf);
        var begun = new HashSet<ActionKey>();
        foreach (var action in Bounded(selected, snapshot.Cluster.BatchLimit, underWay.Count))
        {
            begun.Add(ActionKey.Of(action));
            publisher.Began(ActionKey.Of(action), action.Reason);
            context.Spawn(RunAsync(action, NoLists, snapshot, ct));
        }

        return begun;
    }

    /// <summary>The first ones that the cluster's own bound leaves room for; fencing waits for nothing.</summary>
    private static IEnumerable<PlannedAction> Bounded(IEnumerable<PlannedAction> actions, int limit, int underWay) =>
        limit == 0 ? actions : actions.Where(action => action.Kind == ActionKind.Fence || underWay++ < limit);

    private string? AgainstFencing(string node, ClusterSnapshot snapshot, List<string> answering) =>
        fencing.IsBeingFenced(node) ? "another fencing of it is under way"
        : FencingHold.HoldsFencing(snapshot, node)
            && snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Unclean
            ? "maintenance holds its fencing back"
        : members.IsReturning(snapshot, node) ? "its heartbeats arrive again, and its core has yet to answer"
        : fencings.Wait(node) > TimeSpan.Zero ? "its last fencing failed, and is tried again after a pause"
        : HasDecidingVote(node, snapshot, answering) ? "it answers again, and without its vote there is no quorum"
        : null;

    /// <summary>What an operator or a driver asked for is done all the same.</summary>
    private bool HasDecidingVote(string node, ClusterSnapshot snapshot, List<string> answering) =>
        !snapshot.FenceRequests.ContainsKey(node) && QuorumCriticalNode.IsOf(node, answering, quorum.Voters);

    /// <summary>Runs the first kind of action on all instances of a clone at once, with notifications.</summary>
    private void Accompany(
        CloneChange change, List<PlannedAction> actions, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var kind = actions[0].Kind;
        var now = actions.Where(action => action.Kind == kind).ToList();
        foreach (var action in now)
        {
            publisher.Began(ActionKey.Of(action), action.Reason);
        }

        context.Spawn(WakeAfterAsync(notifier.AccompanyAsync(change, now.ConvertAll(ActionKey.Of),
            lists => Task.WhenAll(now.Select(action => RunAsync(action, lists, snapshot, ct))), ct)));
    }

    private async Task RunAsync(
        PlannedAction action, IReadOnlyDictionary<string, string> lists, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var key = ActionKey.Of(action);
        var attempt = key.Kind == ActionKind.Fence
            ? FenceAsync(action, snapshot, ct)
            : DispatchAsync(action, lists, snapshot, ct);
        await attempt.Ended();
        // The next term may already have dispatched the same action.
        ct.ThrowIfCancellationRequested();
        var failure = attempt.Exception?.InnerException;
        if (attempt.IsCompletedSuccessfully)
        {
            _backOff.Succeeded(key);
            _backlog?.Ended(key);
        }
        else if (failure is RpcException or KeyNotFoundException)
        {
            LogNotDone(logger, key, failure is RpcException rpc ? rpc.Status.Detail : failure.Message);
        }
        else if (failure is not null)
        {
            errors.Report(nameof(TransitionExecutor), failure);
        }

        var wait = attempt.IsCompletedSuccessfully ? fencings.Wait(key.Node) : _backOff.Failed(key, snapshot);
        _backlog = attempt.IsCompletedSuccessfully ? _backlog : null;
        publisher.Ended(key, attempt.IsCompletedSuccessfully && await attempt);
        Progressed?.Invoke();
        if (wait > TimeSpan.Zero)
        {
            context.Spawn(WakeAfterAsync(Task.Delay(wait, time, ct)));
        }
    }

    /// <summary>Returns whether the node is verified off.</summary>
    private async Task<bool> FenceAsync(PlannedAction action, ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (action.Node == self.Node)
        {
            await HandOverAsync(snapshot, ct);
            return false;
        }

        var decision = members.DecisionToFence(snapshot, action.Node);
        var request = new FencingRequest(action.Node, action.Reason, leader) { Decision = decision };
        return await fencing.FenceAsync(request, ct) is null;
    }

    /// <summary>A request to fence this node takes another leader. Returns whether there is one now.</summary>
    public async Task<bool> HandOverIfRequestedAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        try
        {
            if (snapshot.FenceRequests.ContainsKey(self.Node))
            {
                await HandOverAsync(snapshot, ct);
                return true;
            }
        }
        catch (RpcException e)
        {
            LogNotDone(logger, new ActionKey(ActionKind.Fence, self.Node, ""), e.Status.Detail);
        }

        return false;
    }

    /// <summary>A node does not fence itself: the next leader does.</summary>
    /// <exception cref="RpcException">Nobody else is online, or did not take over.</exception>
    private async Task HandOverAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // One that is to be fenced too would hand it back.
        var successor = await LeadershipTransfer.RunAsync(snapshot, self.Node, quorum, ct,
                node => !_planned.Any(action => action.Kind == ActionKind.Fence && action.Node == node.Name()))
            ?? throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"{self.Node} is to be fenced, but no other node is online to lead"));
        LogHandOver(logger, successor);
    }

    /// <param name="action">What is dispatched.</param>
    /// <param name="lists">What agents of notified clones learn with the action; empty for others.</param>
    /// <param name="snapshot">The store that it was planned from.</param>
    /// <param name="ct">Ends with the leadership.</param>
    /// <summary>Returns whether the agent has succeeded.</summary>
    private async Task<bool> DispatchAsync(
        PlannedAction action, IReadOnlyDictionary<string, string> lists, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var request = new ExecuteRequest
        {
            Resource = action.Resource,
            Order = ActionKindMap.Of(action.Kind).Dispatched,
            Reason = action.Reason,
            Peer = action.Peer,
            Notification = { lists.ToDictionary() },
        };
        // The destination takes its claim first: whatever becomes of the migration, it is probed before it is empty.
        var expect = action.Kind == ActionKind.MigrateTo
            ? new ExecuteRequest(request) { Order = Order.Expect, Peer = action.Node }
            : null;
        var check = new ClaimCheck(snapshot, expect is null ? action.Node : action.Peer, expect ?? request);
        if (check.Judge() is { } refusal)
        {
            if (!refusal.AlsoBy.Prepend(refusal.By).Any(claim => IsBeingResolved(claim, action)))
            {
                faults.Refused(ActionKey.Of(action), refusal.Reason);
            }
            throw new RpcException(new Status(StatusCode.FailedPrecondition, refusal.Reason));
        }

        if (action.Kind == ActionKind.Start)
        {
            await departed.ProbeBeforeAsync(new(action.Node, action.Resource), snapshot, ct);
        }

        await Task.WhenAll(check.ToProbeFirst.Select(at => dispatcher.SendAsync(
            at.Node, new() { Resource = at.Resource, Order = Order.Probe, Reason = "it may be there unnoticed" },
            snapshot, ct)));
        if (expect is not null)
        {
            await dispatcher.SendAsync(action.Peer, expect, snapshot, ct);
        }
        var response = await dispatcher.SendAsync(action.Node, request, snapshot, ct);
        if (!response.Succeeded && IgnoresFailure(snapshot, action))
        {
            // The next plan has the same action again, so it needs the back-off.
            throw new RpcException(new Status(StatusCode.FailedPrecondition, response.Reason));
        }

        return response.Succeeded;
    }

    private static bool IgnoresFailure(ClusterSnapshot snapshot, PlannedAction action) =>
        action.Kind is not (ActionKind.Probe or ActionKind.Reload)
        && snapshot.DeclarationOf(action.Resource) is { } declared
        && declared.Resource.Operations.Any(operation =>
            operation.OnFail == V1.OnFail.Ignore && operation.Operation == ActionKindMap.Of(action.Kind).Declared);

    /// <summary>Whether the plan itself deals with a claim, so that an action is only early and not wrong.</summary>
    private bool IsBeingResolved(ResourceOnNode claim, PlannedAction refused)
    {
        // The stop of a predecessor is planned only once it and its node have been probed.
        var isPredecessor = InstanceNames.ResourceOf(claim.Resource) != InstanceNames.ResourceOf(refused.Resource);
        return _planned.Any(action => action.Kind switch
        {
            ActionKind.Probe when isPredecessor => action.Node == claim.Node || action.Resource == claim.Resource,
            ActionKind.Fence => action.Node == claim.Node,
            _ => action.Node == claim.Node && action.Resource == claim.Resource
                && ActionKey.Of(action) != ActionKey.Of(refused),
        });
    }

    /// <summary>Nothing else may happen meanwhile, so the controller is woken when the task has ended.</summary>
    private async Task WakeAfterAsync(Task task)
    {
        await task;
        Progressed?.Invoke();
    }

    [LoggerMessage(1700, LogLevel.Warning, "{Action} could not be carried out and is tried again: {Reason}",
        EventName = "OrderNotDone")]
    private static partial void LogNotDone(ILogger logger, ActionKey action, string reason);

    [LoggerMessage(1701, LogLevel.Warning, "This node is to be fenced; it has handed leadership over to {Successor}",
        EventName = "HandOver")]
    private static partial void LogHandOver(ILogger logger, string successor);
}
