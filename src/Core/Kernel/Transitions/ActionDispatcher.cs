using Grpc.Core;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Dispatches actions to the nodes' cores, including this one, and waits until their results are visible here.
/// </summary>
internal sealed class ActionDispatcher(
    ClusterTracker tracker, INodeClients nodes, LeaderToken leader, LocalNode local, NodeIdentity self,
    TimeProvider time)
{
    /// <summary>
    /// How much longer than the agent's own timeout a node's answer is waited for: on a busy node an action does not
    /// begin at once.
    /// </summary>
    private static readonly TimeSpan AnswerMargin = TimeSpan.FromSeconds(30);

    /// <summary>For a node that has not answered yet, or whose core reports no limit.</summary>
    private const int LimitDefault = 4;

    /// <summary>That the last probes were quick says nothing about those of a later change.</summary>
    private static readonly TimeSpan ProbeLimitLifetime = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, uint> _limits = [];
    private readonly Dictionary<string, (uint Limit, TimeSpan Until)> _probeLimits = [];

    /// <summary>How many actions a node accepts at one time, as it last reported.</summary>
    public int LimitOf(string node) =>
        _limits.TryGetValue(node, out var limit) && limit > 0 ? int.CreateSaturating(limit) : LimitDefault;

    /// <summary>The same for the probes of what was not active there.</summary>
    public int ProbeLimitOf(string node) => _probeLimits.TryGetValue(node, out var last) && time.Uptime() < last.Until
        ? Math.Max(LimitOf(node), int.CreateSaturating(last.Limit))
        : LimitOf(node);

    /// <summary>Dispatches one action with the leader's authority; answers how it ended.</summary>
    /// <exception cref="RpcException">It was not carried out, or nobody knows.</exception>
    /// <exception cref="KeyNotFoundException">The node is not a member.</exception>
    public async Task<ExecuteResponse> SendAsync(
        string node, ExecuteRequest action, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var token = leader.Next();
        var request = new ExecuteRequest(action)
        {
            OperationId = $"{token.Term}-{token.Step}",
            Term = token.Term,
            Step = token.Step,
            Incarnation = action.Incarnation.Length > 0
                ? action.Incarnation
                : snapshot.Members.GetValueOrDefault(node)?.Incarnation ?? "",
            Revision = snapshot.Revision,
            LeaderRevision = leader.Revision,
        };
        if (node == self.Node)
        {
            return RecordLimit(node, await local.ExecuteAsync(request, ct));
        }

        var at = new ResourceOnNode(node, action.Resource);
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(ct);
        using var call = nodes.For(node).ExecuteAsync(request, cancellationToken: abandon.Token);
        var answer = call.ResponseAsync;
        var wait = AnswerMargin + TimeoutOf(snapshot, at, action.Order);
        // Only the node knows how long its agent advises; its record says that the action is still under way.
        while (!await EndsWithinAsync(answer, wait, ct))
        {
            wait = AnswerMargin;
            if (IsUnderWay(tracker.Current, at, request.Incarnation))
            {
                continue;
            }

            abandon.Cancel();
            throw new RpcException(new Status(StatusCode.DeadlineExceeded, $"{node} did not answer in time"));
        }
        var response = await answer;
        // What the node recorded must be seen before the next plan is made.
        await tracker.WaitForAsync(response.Revision, ct);
        return RecordLimit(node, response);
    }

    private static TimeSpan TimeoutOf(ClusterSnapshot snapshot, ResourceOnNode at, Order kind)
    {
        var record = snapshot.Resources.GetValueOrDefault(at);
        return ActionTimeouts.OfUnfinished(record) + ActionTimeouts.Of(snapshot, at.Resource, kind, record);
    }

    private static bool IsUnderWay(ClusterSnapshot now, ResourceOnNode at, string incarnation) =>
        now.Members.GetValueOrDefault(at.Node) is { State: MemberState.Online } member
        && member.Incarnation == incarnation &&
        now.Resources.GetValueOrDefault(at) is { Pending: not PendingOrder.Unspecified } record
        && record.Incarnation == incarnation;

    private async Task<bool> EndsWithinAsync(Task answer, TimeSpan wait, CancellationToken ct)
    {
        try
        {
            await answer.WaitAsync(wait, time, ct);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private ExecuteResponse RecordLimit(string node, ExecuteResponse response)
    {
        _limits[node] = response.OrdersMax;
        if (response.ProbesMax > 0)
        {
            _probeLimits[node] = (response.ProbesMax, time.Uptime() + ProbeLimitLifetime);
        }

        return response;
    }
}
