using Grpc.Core;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>Runs the actions that the leader dispatches to this node, whether or not this node is the leader.</summary>
internal sealed class LocalNode(
    ClusterTracker tracker, ResourceRunner runner, ActionThrottle throttle, LocalResources local,
    AttributeWriter attributes,
    GrantRenewer grants, TermGuard terms, NodeIdentity self, TimeProvider time)
{
    /// <summary>Actions that are accepted for each one that may compute.</summary>
    private const int ActionsAhead = 4;

    private readonly Lock _lock = new();
    private readonly Signal _ended = new();
    private readonly ProbeBatch _probes = new(time);
    private int _underWay;
    private bool _closed;

    /// <summary>Carries out an action and records what it led to.</summary>
    /// <exception cref="RpcException">ABORTED: the term is over. FAILED_PRECONDITION: for another incarnation.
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
        var snapshot = tracker.Current;
        var activates = request.Order is Order.Start or Order.Promote or Order.MigrateFrom or Order.Expect;
        if (activates && snapshot.Find(Object.SpecOneofCase.Node, self.Node) is { Node.Leave: true }
            && !NeededNodes.Of(snapshot).ContainsKey(self.Node))
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, $"{self.Node} leaves and starts nothing"));
        }

        // An action may have waited for notifications meanwhile, and 'standby --wait' ends when nothing is recorded
        // here.
        if (request.Order is Order.Start or Order.Expect
            && snapshot.Find(Object.SpecOneofCase.Node, self.Node) is { Node.Standby: true }
            && !NeededNodes.Of(snapshot).ContainsKey(self.Node))
        {
            throw new RpcException(
                new Status(StatusCode.FailedPrecondition, $"{self.Node} is in standby and starts nothing"));
        }

        if (activates && !grants.MayStart)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"{self.Node} has no grant of the cluster to run anything, and its watchdog is to reset it"));
        }

        // This node may have stopped it by itself, for want of a quorum, or found it failed.
        if (activates && snapshot.DependenciesOf(request.Resource).Prepend(request.Resource)
            .FirstOrDefault(resource => local.HasChangedSince(resource, request.Revision)) is { } changed)
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"{changed} has changed on {self.Node} since the plan was made"));
        }

        // What has begun is carried to its end and recorded, also when the leader that dispatched it is gone by then.
        Enter();
        return await CarryOutAsync(request).WaitAsync(ct);
    }

    /// <summary>Takes no more actions and waits for those under way; false when they do not end in time.</summary>
    public async Task<bool> TryCloseAsync(TimeSpan limit, CancellationToken ct)
    {
        lock (_lock)
        {
            _closed = true;
        }

        var began = time.GetTimestamp();
        while (true)
        {
            lock (_lock)
            {
                if (_underWay == 0)
                {
                    return true;
                }
            }

            var left = limit - time.GetElapsedTime(began);
            if (left <= TimeSpan.Zero)
            {
                return false;
            }

            await _ended.WaitAsync(left, time, ct);
        }
    }

    /// <summary>Takes actions again.</summary>
    public void Open()
    {
        lock (_lock)
        {
            _closed = false;
        }
    }

    /// <summary>Whether it is a probe in a large cluster, of a resource that was not active here.</summary>
    private bool IsBatched(ExecuteRequest request) =>
        request.Order == Order.Probe && ClusterSize.IsLarge(tracker.Current)
        && local.Find(request.Resource) is null or { State: RecordedState.Stopped };

    private void Enter()
    {
        lock (_lock)
        {
            if (_closed)
            {
                throw new RpcException(new Status(StatusCode.Unavailable,
                    $"the core of {self.Node} is being replaced"));
            }

            _underWay++;
        }
    }

    private void Leave()
    {
        lock (_lock)
        {
            _underWay--;
        }

        _ended.Set();
    }

    private async Task<ExecuteResponse> CarryOutAsync(ExecuteRequest request)
    {
        try
        {
            return await RunAndRecordAsync(request);
        }
        catch
        {
            local.FlushSoon();
            throw;
        }
        finally
        {
            Leave();
        }
    }

    private async Task<ExecuteResponse> RunAndRecordAsync(ExecuteRequest request)
    {
        var response = await (IsBatched(request)
            ? _probes.RunAsync(() => runner.ExecuteAsync(request))
            : runner.ExecuteAsync(request));
        // What the agent told of the node, as a promotion score, is seen no later than what the action led to.
        await attributes.FlushAsync(CancellationToken.None);
        response.Revision = await local.FlushAsync(request.Resource, CancellationToken.None);
        await tracker.WaitForAsync(response.Revision, CancellationToken.None);
        // More wait here than can begin, so that none of the host's time is lost while the leader plans.
        response.OrdersMax = (uint)(ActionsAhead * throttle.Limit);
        return response;
    }
}
