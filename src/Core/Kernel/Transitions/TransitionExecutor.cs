using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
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
/// Dispatches the actions of a plan whose predecessors are done. The leader plans again after each result, so that an
/// action always follows from the actual state, never from an expected one.
/// </summary>
internal sealed partial class TransitionExecutor(
    ActionDispatcher dispatcher, NodeActionLimits limits, CloneNotifier notifier, FencingCoordinator fencing,
    TransitionPublisher publisher, PlanFaults faults,
    IQuorum quorum, NodeIdentity self, TimeProvider time, ILogger<TransitionExecutor> logger)
{
    private static readonly Dictionary<string, string> NoLists = [];

    private readonly ActionBackOff _backOff = new(time);
    private IReadOnlyList<PlannedAction> _planned = [];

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
        foreach (var node in snapshot.Members.Keys)
        {
            if (AgainstFencing(node, snapshot) is { } reason)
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
    /// <param name="leader">This leader's authority.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public void Dispatch(
        Plan plan, ClusterSnapshot snapshot, IReadOnlySet<ActionKey> dispatched, LeaderToken leader,
        CancellationToken ct)
    {
        _planned = plan.Actions;
        var underWay = publisher.UnderWayKeys;
        var ready = plan.Actions.Where(action => action.IsReady && !dispatched.Contains(ActionKey.Of(action))
            && !_backOff.Holds(ActionKey.Of(action), snapshot));
        // What is told to all instances of a clone happens to all of them at once.
        var accompanied = ready.ToLookup(action => CloneNotifier.Concerns(snapshot, action));
        foreach (var action in Bounded(
            ActionSelector.Next(accompanied[false], snapshot, underWay, limits.Of), snapshot.Cluster.BatchLimit,
            underWay.Count))
        {
            publisher.Began(ActionKey.Of(action), action.Reason);
            RunAsync(ActionKey.Of(action), action, NoLists, snapshot, leader, ct).Detach(logger);
        }
        foreach (var clone in accompanied[true].GroupBy(action => InstanceNames.ResourceOf(action.Resource)))
        {
            if (!notifier.IsBusy(clone.Key))
            {
                Accompany(clone.Key, clone.ToList(), plan, snapshot, leader, ct);
            }
        }
    }

    /// <summary>The first ones that the cluster's own bound leaves room for; fencing waits for nothing.</summary>
    private static IEnumerable<PlannedAction> Bounded(IEnumerable<PlannedAction> actions, int limit, int underWay) =>
        limit == 0 ? actions : actions.Where(action => action.Kind == ActionKind.Fence || underWay++ < limit);

    private string? AgainstFencing(string node, ClusterSnapshot snapshot) =>
        fencing.IsBeingFenced(node) ? "another fencing of it is under way"
        : fencing.Wait(node) > TimeSpan.Zero ? "its last fencing failed, and is tried again after a pause"
        : HasDecidingVote(node, snapshot) ? "it answers again, and without its vote there is no quorum" : null;

    /// <summary>What an operator or a driver asked for is done all the same.</summary>
    private bool HasDecidingVote(string node, ClusterSnapshot snapshot) =>
        !snapshot.FenceRequests.ContainsKey(node) && QuorumCriticalNode.IsOf(
            node,
            [.. snapshot.Members.Keys.Where(other => other != self.Node && quorum.Votes(other)
                && quorum.SinceAnswer(other) < 2 * snapshot.Cluster.HeartbeatTimeout)],
            quorum.Voters);

    /// <summary>Does with a clone's instances what comes first, at once, and has them told of it.</summary>
    private void Accompany(
        string resource, List<PlannedAction> actions, Plan plan, ClusterSnapshot snapshot, LeaderToken leader,
        CancellationToken ct)
    {
        var kind = actions[0].Kind;
        var now = actions.Where(action => action.Kind == kind).ToList();
        foreach (var action in now)
        {
            publisher.Began(ActionKey.Of(action), action.Reason);
        }

        AccompanyAsync().Detach(logger);

        async Task AccompanyAsync()
        {
            await notifier.AccompanyAsync(resource, kind, plan.Actions, leader, lists => Task.WhenAll(
                now.Select(action => RunAsync(ActionKey.Of(action), action, lists, snapshot, leader, ct))), ct);
            Progressed?.Invoke();
        }
    }

    private async Task RunAsync(
        ActionKey key, PlannedAction action, IReadOnlyDictionary<string, string> lists, ClusterSnapshot snapshot,
        LeaderToken leader, CancellationToken ct)
    {
        var succeeded = false;
        try
        {
            if (key.Kind != ActionKind.Fence)
            {
                await DispatchAsync(action, lists, snapshot, leader, ct);
            }
            else if (key.Node == self.Node)
            {
                await HandOverAsync(snapshot, ct);
            }
            else
            {
                await FenceAsync(action, snapshot, leader, ct);
            }

            succeeded = true;
            _backOff.Succeeded(key);
            WakeAfter(fencing.Wait(key.Node), ct);
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException)
        {
            LogNotDone(logger, key, e is RpcException rpc ? rpc.Status.Detail : e.Message);
            WakeAfter(_backOff.Failed(key, snapshot), ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // This node leads no more.
        }
        catch (Exception e)
        {
            DetachedTasks.LogFailed(logger, e, $"{key}");
            WakeAfter(_backOff.Failed(key, snapshot), ct);
        }
        finally
        {
            publisher.Ended(key, succeeded);
            Progressed?.Invoke();
        }
    }

    private async Task FenceAsync(
        PlannedAction action, ClusterSnapshot snapshot, LeaderToken leader, CancellationToken ct)
    {
        await fencing.FenceAsync(action.Node, leader, action.Reason, ct);
        // Begun before the next plan is made, and not waited for: what else ran there starts meanwhile.
        TellOfLossAsync().Detach(logger);

        async Task TellOfLossAsync()
        {
            await notifier.TellOfLossAsync(action.Node, snapshot, leader, ct);
            Progressed?.Invoke();
        }
    }

    /// <summary>A node does not fence itself: the next leader does.</summary>
    /// <exception cref="RpcException">Nobody else is online, or did not take over.</exception>
    public async Task HandOverAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // One that is to be fenced too would hand it back.
        var successor = LeadershipTransfer.Candidates(snapshot, self.Node, quorum).Select(node => node.Name())
            .FirstOrDefault(node =>
                !snapshot.FenceRequests.ContainsKey(node)
                && !_planned.Any(action => action.Kind == ActionKind.Fence && action.Node == node))
            ?? throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"{self.Node} is to be fenced, but no other node is online to lead"));
        LogHandOver(logger, successor);
        await quorum.HandOverAsync(successor, ct);
    }

    /// <param name="action">What is dispatched.</param>
    /// <param name="lists">What agents of notified clones learn with the action; empty for others.</param>
    /// <param name="snapshot">The store that it was planned from.</param>
    /// <param name="leader">This leader's authority.</param>
    /// <param name="ct">Ends with the leadership.</param>
    private async Task DispatchAsync(
        PlannedAction action, IReadOnlyDictionary<string, string> lists, ClusterSnapshot snapshot, LeaderToken leader,
        CancellationToken ct)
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
            if (!IsBeingResolved(refusal.By, action))
            {
                faults.Refused(ActionKey.Of(action), refusal.Reason);
            }
            throw new RpcException(new Status(StatusCode.FailedPrecondition, refusal.Reason));
        }

        await Task.WhenAll(check.ToProbeFirst.Select(at => dispatcher.SendAsync(
            at.Node, new() { Resource = at.Resource, Order = Order.Probe, Reason = "its node is in maintenance" },
            snapshot, leader, ct)));
        if (expect is not null)
        {
            await dispatcher.SendAsync(action.Peer, expect, snapshot, leader, ct);
        }
        await dispatcher.SendAsync(action.Node, request, snapshot, leader, ct);
    }

    /// <summary>Whether the plan itself deals with a claim, so that an action is only early and not wrong.</summary>
    private bool IsBeingResolved(ResourceOnNode claim, PlannedAction refused) => _planned.Any(action =>
        action.Node == claim.Node && ActionKey.Of(action) != ActionKey.Of(refused)
        && (action.Kind == ActionKind.Fence || action.Resource == claim.Resource));

    /// <summary>Nothing else may happen meanwhile, so the loop is woken when the wait is over.</summary>
    private void WakeAfter(TimeSpan wait, CancellationToken ct)
    {
        if (wait > TimeSpan.Zero)
        {
            WakeAsync().Detach(logger);
        }

        async Task WakeAsync()
        {
            await Task.Delay(wait, time, ct).Ended();
            if (!ct.IsCancellationRequested)
            {
                Progressed?.Invoke();
            }
        }
    }
}
