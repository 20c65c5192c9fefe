using Grpc.Core;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>Admits the actions that the leader dispatches to this node, and passes them to the workers.</summary>
internal sealed class LocalNode(
    ClusterTracker tracker, ResourceWorkers workers, ActionThrottle throttle, LocalResources local,
    AttributeWriter attributes, GrantRenewer grants, TermGuard terms, NodeIdentity self, TimeProvider time)
{
    /// <summary>Actions that are accepted for each one that may compute.</summary>
    private const int ActionsAhead = 4;

    private readonly ProbeBatch _ofManyNodes = new(TimeSpan.FromSeconds(5), time);
    private readonly ProbeBatch _ofManyResources = new(TimeSpan.FromMilliseconds(500), time);
    private readonly List<Task> _actions = [];
    private bool _isClosed;

    /// <summary>Carries out an action and records what it led to.</summary>
    /// <exception cref="RpcException">ABORTED: an earlier term. FAILED_PRECONDITION: for another incarnation.
    /// UNAVAILABLE: no driver runs such agents.</exception>
    public async Task<ExecuteResponse> ExecuteAsync(ExecuteRequest request, CancellationToken ct)
    {
        terms.Check(request.Term);
        if (request.Incarnation != self.Incarnation)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"the action is for incarnation '{request.Incarnation}' of {self.Node}, which is now "
                    + $"'{self.Incarnation}'"));
        }

        await (IsBatched(request)
            ? tracker.WaitForAsync(request.Revision, ct)
            : tracker.CatchUpAsync(request.Revision, ct));
        if (request.Order is Order.Start or Order.Promote or Order.MigrateFrom or Order.Expect
            && AgainstActivation(tracker.Current, request) is { } reason)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, reason));
        }

        if (_isClosed)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, $"the core of {self.Node} is being replaced"));
        }

        // What has begun is carried to its end and recorded, also when the leader that dispatched it is gone by then.
        var action = RunAsync(request);
        _actions.RemoveAll(earlier => earlier.IsCompleted);
        _actions.Add(action);
        return await action.WaitAsync(ct);
    }

    /// <summary>Takes no more actions and waits for those under way; false when they do not end in time.</summary>
    public async Task<bool> TryCloseAsync(TimeSpan limit, CancellationToken ct)
    {
        _isClosed = true;
        var all = Task.WhenAll(_actions);
        await all.WaitAsync(limit, time, ct).Ended();
        ct.ThrowIfCancellationRequested();
        return all.IsCompleted;
    }

    /// <summary>Takes actions again.</summary>
    public void Open() => _isClosed = false;

    private string? AgainstActivation(ClusterSnapshot snapshot, ExecuteRequest request)
    {
        var isArrival = request.Order is Order.Start or Order.Expect;
        // An action may have waited for notifications, and 'standby --wait' ends when nothing is recorded here.
        var drain = snapshot.Find(Object.SpecOneofCase.Node, self.Node)?.Node switch
        {
            { Leave: true } => "leaves",
            { Standby: true } when isArrival => "is in standby",
            _ when isArrival && snapshot.Removals.ContainsKey(self.Node) => "is being removed",
            _ => null,
        };
        if (drain is not null && !NeededNodes.Of(snapshot).ContainsKey(self.Node))
        {
            return $"{self.Node} {drain} and starts nothing";
        }

        if (!grants.MayStart)
        {
            return $"{self.Node} has no grant of the cluster to run anything, and its watchdog is to reset it";
        }

        // This node may have stopped it by itself, for want of a quorum, or found it failed.
        return snapshot.DependenciesOf(request.Resource).Prepend(request.Resource)
            .Where(resource => local.HasChangedSince(snapshot.Renamed.InstanceNameOf(resource), request.Revision))
            .Select(resource => $"{resource} has changed on {self.Node} since the plan was made").FirstOrDefault();
    }

    /// <summary>Whether it is one probe of many, of a resource that was not active here.</summary>
    private bool IsBatched(ExecuteRequest request) =>
        request.Order == Order.Probe
        && ClusterSize.HasManyProbes(tracker.Current)
        && local.Find(request.Resource) is null or { State: RecordedState.Stopped };

    private async Task<ExecuteResponse> RunAsync(ExecuteRequest request)
    {
        var instance = tracker.Current.Renamed.InstanceNameOf(request.Resource);
        try
        {
            var batch = ClusterSize.IsLarge(tracker.Current) ? _ofManyNodes : _ofManyResources;
            var isBatched = IsBatched(request);
            var response = await (isBatched ? batch.RunAsync(SendAsync, IsFound) : SendAsync());
            // Quick probes come in ever larger portions, and slow ones never make a long queue.
            response.ProbesMax = isBatched ? (uint)Math.Min(2 * batch.Size, Transaction.BatchMax) : 0;
            // What the agent reported of the node, such as a promotion score, is visible no later than the result.
            await attributes.FlushAsync(CancellationToken.None);
            response.Revision = await local.FlushAsync(instance, CancellationToken.None);
            await tracker.WaitForAsync(response.Revision, CancellationToken.None);
            // More wait here than can begin, so that none of the host's time is lost while the leader plans.
            response.OrdersMax = (uint)(ActionsAhead * throttle.Limit);
            return response;
        }
        catch
        {
            local.Wake();
            throw;
        }

        Task<ExecuteResponse> SendAsync() => workers.Of(instance).ExecuteAsync(request, isOfLeader: true);

        bool IsFound() => local.RecordOf(instance) is { State: not RecordedState.Stopped };
    }
}
