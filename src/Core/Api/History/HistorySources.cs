using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Api.History;

/// <summary>Reads the journals of this node and of the others, whether there is a quorum or not.</summary>
internal sealed class HistorySources(
    DriverRegistry drivers, MemberDirectory members, INodeClients nodes, NodeIdentity self)
{
    /// <summary>How long another node may take to its first answer.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Returns what each journal that is asked for answers, this node's first; each fails by itself.</summary>
    public IReadOnlyList<HistorySource> All(ListHistoryRequest request, CancellationToken ct) =>
    [
        .. members.All.Select(member => member.Name).Prepend(self.Node).Distinct()
            .Where(node => request.JournalOf.Length == 0 || node == request.JournalOf)
            .Select(node => new HistorySource(
                node, node == self.Node ? ReadOwnAsync(request, ct) : ReadOtherAsync(node, request, ct))),
    ];

    /// <summary>Reads this node's journal.</summary>
    /// <exception cref="RpcException">There is none, or it does not answer.</exception>
    public async IAsyncEnumerable<HistoryRecord> ReadOwnAsync(
        ListHistoryRequest request, [EnumeratorCancellation] CancellationToken ct)
    {
        var journal = drivers.Active(Capability.Journal) ?? throw CallErrors.Unavailable(
            $"{self.Node} has no journal: install and start microkernel-journal");
        using var call = journal.Journal.Read(HistoryRecords.Question(request), cancellationToken: ct);
        while (await WhileAttachedAsync(call.ResponseStream.MoveNext(ct)))
        {
            yield return HistoryRecords.Unpack(call.ResponseStream.Current.Record);
        }

        // A search through months has no time limit, as long as the journal shows that it is alive.
        async Task<bool> WhileAttachedAsync(Task<bool> next)
        {
            do
            {
                await next.WaitAsync(WaitTimeout, ct).Ended();
                ct.ThrowIfCancellationRequested();
            }
            while (!next.IsCompleted && journal.IsAttached);

            return next.IsCompleted ? await next : throw CallErrors.Unavailable("it does not answer");
        }
    }

    /// <summary>Reads another node's journal through its core.</summary>
    /// <exception cref="RpcException">The core does not answer, or has no journal.</exception>
    private async IAsyncEnumerable<HistoryRecord> ReadOtherAsync(
        string node, ListHistoryRequest request, [EnumeratorCancellation] CancellationToken ct)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(ct);
        silence.CancelAfter(WaitTimeout);
        var own = request.Clone();
        own.OwnJournal = true;
        using var call = new HistoryService.HistoryServiceClient(nodes.To(node))
            .ListHistory(own, cancellationToken: silence.Token);
        while (await call.ResponseStream.MoveNext(silence.Token))
        {
            silence.CancelAfter(Timeout.InfiniteTimeSpan);
            if (call.ResponseStream.Current.Record is { } record)
            {
                // That core may be of a version that still serves them.
                AgentTraces.Remove(record);
                yield return record;
            }
        }
    }
}

/// <summary>One node's journal.</summary>
/// <param name="Node">The node.</param>
/// <param name="Records">Its records, in the order that was asked for.</param>
internal sealed record HistorySource(string Node, IAsyncEnumerable<HistoryRecord> Records);
