using Etcdserverpb;
using Grpc.Core;

namespace Microkernel.Kernel.State;

/// <summary>Commits for one term. Once another leader is recorded, none of its transactions succeeds.</summary>
internal sealed class LeaderWriter(StateWriter writer, LeaderToken leader)
{
    /// <inheritdoc cref="StateWriter.CommitAsync"/>
    public Task<long?> CommitAsync(Transaction transaction, CancellationToken ct) =>
        writer.CommitAsync(transaction.If(leader.Comparison), ct);

    /// <inheritdoc cref="StateWriter.CommitAndWaitAsync"/>
    public Task<ClusterSnapshot?> CommitAndWaitAsync(Transaction transaction, CancellationToken ct) =>
        writer.CommitAndWaitAsync(transaction.If(leader.Comparison), ct);

    /// <summary>Commits writes, if there are any, and waits until the snapshot shows them.</summary>
    /// <exception cref="RpcException">ABORTED: the term has ended.</exception>
    public async Task WriteAsync(IReadOnlyCollection<RequestOp> writes, CancellationToken ct)
    {
        if (writes.Count > 0 && await CommitAndWaitAsync(new Transaction(writes), ct) is null)
        {
            throw new RpcException(new Status(StatusCode.Aborted, "another node has become leader"));
        }
    }
}
