using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Probes the nodes that are still out of service after a stop of the cluster, before a start on one that has returned.
/// A person may have started the service there meanwhile. A node on which it is found joins in order to stop it.
/// </summary>
internal sealed class DepartedNodes(
    ActionDispatcher dispatcher, ClusterTracker tracker, IQuorum quorum, NodeIdentity self, TimeProvider time)
{
    /// <summary>Such a host may be powered off at any moment, so a start does not depend on its answer.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    /// <summary>When each node last let a probe time out, so that the next starts do not wait for it too.</summary>
    private readonly Dictionary<string, long> _silentAt = [];

    /// <exception cref="RpcException">FAILED_PRECONDITION: it was found.</exception>
    public async Task ProbeBeforeAsync(ResourceOnNode start, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var joined = snapshot.Members.GetValueOrDefault(start.Node)?.Since;
        var places = (
            from member in snapshot.Members
            where GracefulLeave.IsWantedOf(snapshot, member.Key) && snapshot.Reports.ContainsKey(member.Key)
                && IsWorthAsking(member.Key, snapshot.Cluster.Tolerance)
            let at = start with { Node = member.Key }
            let record = snapshot.Resources.GetValueOrDefault(at)
            where member.Key != start.Node && Claims.IsLookedFor(snapshot, at) && !Claims.IsHeld(snapshot, at)
                && (record?.Since is null || joined is null || record.Since < joined)
            select at).ToList();

        var probes = places.ToDictionary(at => at.Node, at => ProbeAsync(at, snapshot, ct));
        await Task.WhenAll(probes.Values).WaitAsync(Timeout, time, ct).Ended();
        ct.ThrowIfCancellationRequested();
        foreach (var node in probes.Keys.Where(node => !probes[node].IsCompleted))
        {
            _silentAt[node] = time.GetTimestamp();
        }

        if (places.FindAll(IsFound) is [var found, ..])
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, $"it is active on {found.Node}"));
        }
    }

    private bool IsWorthAsking(string node, TimeSpan tolerance) =>
        node == self.Node || quorum.AnsweredWithin(node, tolerance)
        || (!quorum.HearsCores && !(_silentAt.TryGetValue(node, out var at) && time.GetElapsedTime(at) < Pause));

    private bool IsFound(ResourceOnNode at) =>
        tracker.Current.Resources.GetValueOrDefault(at) is { State: RecordedState.Started } record
        && record.Incarnation == tracker.Current.Reports.GetValueOrDefault(at.Node)?.Incarnation;

    private Task<ExecuteResponse> ProbeAsync(ResourceOnNode at, ClusterSnapshot snapshot, CancellationToken ct)
    {
        var probe = new ExecuteRequest
        {
            Resource = at.Resource,
            Order = Order.Probe,
            // An agent may well fail on a host that is out of service, and that must not hold up the start.
            OnlyIfRunning = true,
            Reason = "it may have been started by hand",
            Incarnation = snapshot.Reports[at.Node].Incarnation,
        };
        return dispatcher.SendAsync(at.Node, probe, snapshot, ct);
    }
}
