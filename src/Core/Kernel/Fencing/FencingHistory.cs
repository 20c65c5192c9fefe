using System.Globalization;
using Etcdserverpb;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Keeps the most recent fencings in the store.</summary>
internal sealed partial class FencingHistory(IKeyValueStore store, ILogger<FencingHistory> logger)
{
    /// <summary>Adds a fencing; that it cannot be written is logged, since nothing may wait for it.</summary>
    public async Task AddAsync(FencingRecord fencing, CancellationToken ct)
    {
        var ticks = fencing.Began.ToDateTime().Ticks.ToString("D19", CultureInfo.InvariantCulture);
        try
        {
            await store.PutAsync(Tables.FencingHistory.Put($"{ticks}-{fencing.Node}", fencing).RequestPut, ct);
        }
        catch (RpcException e)
        {
            LogUnwritten(logger, fencing.Node, e.Status.Detail);
        }
    }

    /// <summary>Reads the fencings, the newest first.</summary>
    /// <exception cref="RpcException">The store does not answer.</exception>
    public async Task<IReadOnlyList<FencingRecord>> ReadAsync(CancellationToken ct)
    {
        var kept = await store.RangeAsync(
            new RangeRequest
            {
                Key = Tables.FencingHistory.Begin,
                RangeEnd = Tables.FencingHistory.End,
                Limit = Tables.FencingHistory.RowsMax!.Value,
                SortOrder = RangeRequest.Types.SortOrder.Descend,
                SortTarget = RangeRequest.Types.SortTarget.Key,
            },
            ct);
        return [.. kept.Kvs.Select(pair => FencingRecord.Parser.ParseFrom(pair.Value))];
    }

    [LoggerMessage(1501, LogLevel.Warning,
        "The fencing of {Node} could not be written to the history: {Reason}", EventName = "FencingUnwritten")]
    private static partial void LogUnwritten(ILogger logger, string node, string reason);
}
