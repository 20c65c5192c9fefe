using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Model.History;
using Microkernel.V1;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using HistoryClient = Microkernel.V1.HistoryService.HistoryServiceClient;

namespace Microkernel.Journal;

/// <summary>
/// Replicates each node's journal to two more nodes: a journal holds copies of the next two members' records, and
/// recovers from others what it has lost itself, whether a second at a power loss or a whole disk. It reads them
/// through its node's core.
/// </summary>
internal sealed partial class JournalReplicator(
    NodeJournal journal, IDriverSession session, TimeProvider time, ILogger<JournalReplicator> logger)
    : BackgroundService
{
    /// <summary>Members whose records are copied here.</summary>
    private const int Neighbours = 2;

    /// <summary>Members before this one that are asked for its records: nodes may have joined in between.</summary>
    private const int Keepers = 2 * Neighbours;

    private const int BatchRecords = 500;
    private const int BatchBytes = 1 << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Up to where another node's records are here, by its name.</summary>
    private readonly Dictionary<string, long> _positions = [];

    /// <summary>Nodes that have given back what this node recorded before this start and had lost.</summary>
    private readonly HashSet<string> _asked = [];

    private GrpcChannel? _core;

    public override void Dispose()
    {
        _core?.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                if (session is { IsActive: true, CoreSocket.Length: > 0 })
                {
                    var core = new HistoryClient(_core ??= DriverSocketChannel.Open(session.CoreSocket));
                    await TryAsync("other nodes", () => ReplicateAsync(core, stoppingToken));
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The journal stops.
        }
    }

    private async Task ReplicateAsync(HistoryClient core, CancellationToken ct)
    {
        // A core that does not know this call copies by itself.
        var all = (await core.ListJournalsAsync(new ListJournalsRequest(), cancellationToken: ct)).Nodes;
        var own = all.IndexOf(session.Node);
        // Beginning with the one after this node: each node is copied by the two before it.
        List<string> others = [.. all.Skip(own + 1), .. all.Take(Math.Max(own, 0))];
        foreach (var node in others.Take(Neighbours))
        {
            await TryAsync(node, () => FollowAsync(core, node, ct));
        }

        foreach (var node in others.TakeLast(Keepers).Where(node => !_asked.Contains(node)))
        {
            await TryAsync(node, () => TakeBackAsync(core, node, ct));
        }
    }

    private async Task TryAsync(string node, Func<Task> copy)
    {
        try
        {
            await copy();
        }
        catch (Exception e) when (e is RpcException or ObjectDisposedException || NodeJournal.IsOfDisk(e))
        {
            // It is off or has no journal, or this one takes nothing now.
            LogNotCopied(logger, node, e.Message);
        }
    }

    /// <summary>Copies what a node recorded since the last time.</summary>
    private async Task FollowAsync(HistoryClient core, string node, CancellationToken ct)
    {
        var position = _positions.TryGetValue(node, out var known) ? known : journal.Newest(node, long.MaxValue);
        _positions[node] = await CopyAsync(core, node, node, position, long.MaxValue, ct);
    }

    /// <summary>Copies what this node recorded before this start and has no more.</summary>
    private async Task TakeBackAsync(HistoryClient core, string node, CancellationToken ct)
    {
        await CopyAsync(core, node, session.Node, journal.Gap.After, journal.Gap.Until, ct);
        _asked.Add(node);
    }

    /// <summary>Copies records from another node's journal, and answers the number of the last.</summary>
    private async Task<long> CopyAsync(
        HistoryClient core, string from, string recordedBy, long after, long until, CancellationToken ct)
    {
        var request = new ListHistoryRequest
        {
            JournalOf = from,
            RecordedBy = recordedBy,
            Node = recordedBy,
            Since = Sequence.TimeOf(after + 1).ToTimestamp(),
            Until = until == long.MaxValue ? null : Sequence.TimeOf(until).ToTimestamp(),
            Details = true,
        };
        var (batch, bytes) = (new List<JournalRecord>(), 0);
        using var call = core.ListHistory(request, cancellationToken: ct);
        while (await call.ResponseStream.MoveNext(ct))
        {
            if (call.ResponseStream.Current.Record is not { } record)
            {
                continue;
            }

            batch.Add(HistoryRecords.Pack(record));
            (after, bytes) = (record.Sequence, bytes + batch[^1].CalculateSize());
            if (batch.Count >= BatchRecords || bytes >= BatchBytes)
            {
                journal.Append(batch, sync: false);
                (batch, bytes) = ([], 0);
            }
        }
        if (batch.Count > 0)
        {
            journal.Append(batch, sync: false);
        }

        return after;
    }

    [LoggerMessage(2, LogLevel.Debug, "Records of {Node} are not copied now: {Reason}", EventName = "HistoryNotCopied")]
    private static partial void LogNotCopied(ILogger logger, string node, string reason);
}
