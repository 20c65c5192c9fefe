using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Api.History;

/// <summary>
/// Merges the records of several journals into one history, with one record of each in memory at a time.
/// </summary>
internal static class HistoryMerge
{
    /// <summary>Yields each record once, in order, and names the journals that could not be read.</summary>
    public static async IAsyncEnumerable<ListHistoryResponse> ReadAsync(
        IReadOnlyList<HistorySource> sources, bool newestFirst, uint limit,
        [EnumeratorCancellation] CancellationToken ct)
    {
        List<Head> heads = [.. sources.Select(source => new Head(source, ct))];
        try
        {
            await Task.WhenAll(heads.Select(head => head.MoveAsync()));
            for (var count = 0; limit == 0 || count < limit; count++)
            {
                foreach (var failed in heads.Where(head => head.Failure is not null).ToList())
                {
                    yield return new ListHistoryResponse { Missing = failed.Failure };
                    failed.Failure = null;
                }
                var open = heads.Where(head => head.Current is not null).ToList();
                if (open.Count == 0)
                {
                    yield break;
                }

                var next = (newestFirst ? open.MaxBy(Place) : open.MinBy(Place))!.Current!;
                yield return new ListHistoryResponse { Record = next };
                foreach (var head in open.Where(head => Place(head) == (next.Sequence, next.Node)))
                {
                    await head.MoveAsync();
                }
            }
        }
        finally
        {
            foreach (var head in heads)
            {
                await head.DisposeAsync();
            }
        }
    }

    private static (long Sequence, string Node) Place(Head head) => (head.Current!.Sequence, head.Current.Node);

    /// <summary>How far one journal was read.</summary>
    private sealed class Head(HistorySource source, CancellationToken ct) : IAsyncDisposable
    {
        private readonly IAsyncEnumerator<HistoryRecord> _records = source.Records.GetAsyncEnumerator(ct);

        public HistoryRecord? Current { get; private set; }

        public string? Failure { get; set; }

        public async Task MoveAsync()
        {
            try
            {
                Current = await _records.MoveNextAsync() ? _records.Current : null;
            }
            catch (Exception e) when (e is RpcException or OperationCanceledException && !ct.IsCancellationRequested)
            {
                // What the other core says itself, and not how a connection failed.
                var reason = e is RpcException { StatusCode: not StatusCode.Cancelled, Status.DebugException: null } rpc
                    ? rpc.Status.Detail
                    : "its core does not answer";
                Current = null;
                Failure = $"the journal of {source.Node}: {reason}";
            }
        }

        public ValueTask DisposeAsync() => _records.DisposeAsync();
    }
}
