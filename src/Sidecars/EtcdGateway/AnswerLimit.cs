using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace Microkernel.EtcdGateway;

/// <summary>Keeps small requests from making the core build huge answers.</summary>
internal static class AnswerLimit
{
    private const int MebibytesMax = 4;

    /// <summary>The core holds each answer in memory until it is sent.</summary>
    private static readonly SemaphoreSlim Readers = new(2);

    /// <summary>Makes a call; one that reads waits for its turn.</summary>
    /// <exception cref="RpcException">It has failed, or its answer would be too large.</exception>
    public static async Task<T> CallAsync<T>(
        IMessage request, Func<AsyncUnaryCall<T>> call, KV.KVClient store, CallOptions options)
    {
        var reads = KeyScope.PartsOf(request).OfType<RangeRequest>().ToList();
        if (reads.Count == 0)
        {
            return await call();
        }

        await Readers.WaitAsync(options.CancellationToken);
        try
        {
            if (reads.Count > 1)
            {
                await MeasureAsync(request, reads, store, options);
            }

            return await call();
        }
        finally
        {
            Readers.Release();
        }
    }

    private static async Task MeasureAsync(
        IMessage txn, List<RangeRequest> reads, KV.KVClient store, CallOptions options)
    {
        var puts = KeyScope.PartsOf(txn).OfType<PutRequest>().ToList();
        var bytes = 0L;
        foreach (var (read, count) in reads.CountBy(read => read))
        {
            var written = puts.Where(put => !read.RangeEnd.IsEmpty || put.Key == read.Key);
            var stored = await store.RangeAsync(new(read) { Serializable = true }, options);
            bytes += (long)count * (stored.CalculateSize() + written.Sum(put => put.CalculateSize()));
            if (bytes > MebibytesMax << 20)
            {
                throw JsonMessages.Error(
                    StatusCode.FailedPrecondition, $"the reads of a transaction may return at most {MebibytesMax} MiB");
            }
        }
    }
}
