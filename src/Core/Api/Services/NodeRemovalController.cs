using Grpc.Core;
using Microkernel.Api.Security;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>
/// On the leader, removes the nodes that are marked for removal as soon as they run nothing. Each step starts from the
/// store, so the next leader continues.
/// </summary>
internal sealed partial class NodeRemovalController(
    ClusterTracker tracker, StateWriter writer, NodeRemoval removal, IQuorum quorum, TimeProvider time,
    ILogger<NodeRemovalController> logger)
    : RetryingService(time, RetryInterval)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>A removal that was refused is tried again after this; each try writes twice.</summary>
    private static readonly TimeSpan RefusedInterval = TimeSpan.FromSeconds(5);

    private readonly Signal _signal = new();

    /// <summary>The objects that are deleted with a node.</summary>
    public static IReadOnlyList<Object> DependentsOf(ClusterSnapshot snapshot, string node, RemovalRecord record) =>
        record.WithReferences ? NodeReferences.Of(node, [.. snapshot.Objects.Values]).Dependents : [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        tracker.FollowWhile(now => !now.Removals.IsEmpty, _signal.Set);
        quorum.Changed += _signal.Set;
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var snapshot = tracker.Current;
        // Until this leader is recorded, a request may be one of an earlier history.
        var leads = quorum is { IsLeader: true, HasQuorum: true } && snapshot.Leader?.Term == quorum.Term;
        foreach (var (node, (record, revision)) in leads ? snapshot.Removals : [])
        {
            // A leader of an earlier version takes a node out and leaves this record.
            if (snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Id != record.NodeId)
            {
                await WriteAsync(node, revision, record: null, ct);
            }
            else if (!Claims.On(snapshot, node).Any())
            {
                await RemoveAsync(snapshot, node, ct);
            }
        }
        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
    }

    protected override void Report(Exception failure) => LogWaits(logger, failure.Message);

    private async Task RemoveAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var (record, revision) = snapshot.Removals[node];
        if (!record.Begun)
        {
            if (await WriteAsync(node, revision, new RemovalRecord(record) { Begun = true }, ct) is not { } begun)
            {
                return;
            }

            revision = begun;
        }
        try
        {
            await removal.LeaveAsync(node, DependentsOf(snapshot, node, record), ct);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            await WriteAsync(
                node, revision, new RemovalRecord(record) { Begun = false, Obstacle = e.Status.Detail }, ct);
            await Task.Delay(RefusedInterval, Time, ct);
        }
    }

    /// <summary>
    /// Changes or deletes the record; null when somebody has cancelled or repeated the request meanwhile.
    /// </summary>
    private async Task<long?> WriteAsync(string node, long revision, RemovalRecord? record, CancellationToken ct)
    {
        var key = StateKeys.Removal(node);
        var written = await writer.TryAsync(
            [StateWriter.AtRevision(key, revision)],
            [record is null ? StateWriter.Delete(key) : StateWriter.Put(key, record)], ct);
        if (written is { } done)
        {
            await tracker.WaitForAsync(done, ct);
        }

        return written;
    }

    [LoggerMessage(
        1660, LogLevel.Information, "The removal of a node is tried again: {Reason}", EventName = "RemovalWaits")]
    private static partial void LogWaits(ILogger logger, string reason);
}
