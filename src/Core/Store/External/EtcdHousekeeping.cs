using Etcdserverpb;
using Grpc.Core;
using Microkernel.Store.Housekeeping;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Microkernel.Store.External;

/// <summary>
/// Maintains an external etcd: compacts its history on the leading node, unless another client already has, and detects
/// why it does not accept requests.
/// </summary>
/// <param name="store">The store.</param>
/// <param name="prefix">The keys that this client may read.</param>
/// <param name="isLeader">Whether this node compacts.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Told of compactions and troubles.</param>
public sealed partial class EtcdHousekeeping(
    EtcdKeyValueStore store, string prefix, Func<bool> isLeader, TimeProvider time, ILogger<EtcdHousekeeping> logger)
    : BackgroundService
{
    /// <summary>How often it looks.</summary>
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    /// <summary>Within so many looks the leader has compacted a store that is short of space.</summary>
    private const int LooksKept = 3;

    private readonly Queue<long> _usedBytes = new(new long[LooksKept]);
    private readonly CompactionSchedule _schedule = new(new StoreOptions(), time);
    private readonly RangeRequest _probe =
        new() { Key = Google.Protobuf.ByteString.CopyFromUtf8(prefix), CountOnly = true };

    private long _compacted;
    private volatile EtcdProblem? _problem;

    /// <summary>Gets what keeps etcd from taking requests; null when nothing does.</summary>
    public EtcdProblem? Problem => _problem;

    /// <summary>Looks once.</summary>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task LookAsync(CancellationToken cancellationToken)
    {
        try
        {
            // First with a request that needs all that the others need: a majority, a login, a permission.
            long revision = (await store.RangeAsync(_probe, cancellationToken)).Header.Revision;
            var status = await store.StatusAsync(cancellationToken);
            bool isFull = status.Errors.Any(error => error.Contains("NOSPACE", StringComparison.OrdinalIgnoreCase));
            Note(isFull ? new EtcdProblem(true, $"its quota is used up by {status.DbSize >> 20} MiB") : null);
            var space = store.Space = Measure(status);
            if (isLeader())
            {
                bool isShort = isFull || space.UsedBytes > space.QuotaBytes * StoreSpace.ShortAbove;
                await CompactAsync(revision, isShort, cancellationToken);
            }
        }
        catch (RpcException e)
        {
            Note(new EtcdProblem(false, e.Status.Detail));
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Period, time);
        do
        {
            await LookAsync(stoppingToken);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    /// <summary>etcd does not say how much is history, so what outlasts a compaction counts as kept.</summary>
    private StoreSpace Measure(StatusResponse status)
    {
        _usedBytes.Dequeue();
        _usedBytes.Enqueue(status.DbSizeInUse);
        long quota = status.DbSizeQuota > 0 ? status.DbSizeQuota : store.Space.QuotaBytes;
        return new StoreSpace(status.DbSizeInUse, _usedBytes.Min(), quota);
    }

    /// <summary>
    /// Gives up old history, or all of it when space is short: what is left of it can then be reused.
    /// </summary>
    private async Task CompactAsync(long revision, bool isShort, CancellationToken cancellationToken)
    {
        long next = _schedule.Next(revision, _compacted);
        if (isShort && _compacted < revision)
        {
            next = revision;
        }

        if (next == 0)
        {
            return;
        }

        try
        {
            // What is to be reused at once must be gone when this is answered.
            await store.CompactAsync(new CompactionRequest { Revision = next, Physical = isShort }, cancellationToken);
            LogCompacted(next, revision);
        }
        catch (StoreException e) when (e.Error == StoreError.Compacted)
        {
            // Somebody else does it, as etcd itself by --auto-compaction-retention.
        }
        catch (StoreException e)
        {
            LogNotCompacted(next, e.Status.Detail);
            return;
        }

        _compacted = next;
    }

    private void Note(EtcdProblem? problem)
    {
        if (problem == _problem)
        {
            return;
        }

        _problem = problem;
        if (problem is not null)
        {
            LogTrouble(problem.Reason);
        }
        else
        {
            LogWell();
        }
    }

    [LoggerMessage(4020, LogLevel.Information, "etcd's history is compacted to revision {Revision} of {Newest}.")]
    private partial void LogCompacted(long revision, long newest);

    [LoggerMessage(4023, LogLevel.Warning, "etcd's history is not compacted to revision {Revision}: {Reason}")]
    private partial void LogNotCompacted(long revision, string reason);

    [LoggerMessage(4021, LogLevel.Error, "etcd does not take requests: {Reason}")]
    private partial void LogTrouble(string reason);

    [LoggerMessage(4022, LogLevel.Information, "etcd takes requests.")]
    private partial void LogWell();
}
