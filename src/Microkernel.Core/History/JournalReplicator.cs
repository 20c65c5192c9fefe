using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Core.Drivers;
using Microkernel.Core.State;
using Microkernel.Driver.V1;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Core.History;

/// <summary>
/// Replicates each node's journal to two more nodes: a journal holds copies of the next two members' records, and
/// recovers from others what it has lost itself, whether a second at a power loss or a whole disk.
/// </summary>
internal sealed partial class JournalReplicator(
    HistorySources sources, DriverRegistry drivers, MemberDirectory members, NodeIdentity self, TimeProvider time,
    ILogger<JournalReplicator> logger)
    : BackgroundService
{
    /// <summary>Members whose records are copied here.</summary>
    private const int Neighbours = 2;

    private const int BatchRecords = 500;
    private const int BatchBytes = 1 << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Up to where another node's records are here, by its name.</summary>
    private readonly Dictionary<string, long> _positions = [];

    /// <summary>Nodes that have given back what this node recorded before this start and had lost.</summary>
    private readonly HashSet<string> _asked = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var start = Sequence.Of(time.GetUtcNow());
        using var timer = new PeriodicTimer(Interval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                if (drivers.Active(Capability.Journal) is null)
                {
                    continue;
                }

                var others = OthersInTurn();
                foreach (var node in others.Take(Neighbours))
                {
                    await TryAsync(node, () => FollowAsync(node, stoppingToken));
                }

                foreach (var node in others.Where(node => !_asked.Contains(node)))
                {
                    await TryAsync(node, () => TakeBackAsync(node, start, stoppingToken));
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops.
        }
    }

    /// <summary>
    /// The other members, beginning with the one after this node: each node is copied by the two before it.
    /// </summary>
    private List<string> OthersInTurn()
    {
        var all = members.All.Select(member => member.Name).ToList();
        var own = all.IndexOf(self.Node);
        return [.. all.Skip(own + 1), .. all.Take(Math.Max(own, 0))];
    }

    private async Task TryAsync(string node, Func<Task> copy)
    {
        try
        {
            await copy();
        }
        catch (RpcException e)
        {
            // It is off, or has no journal.
            LogNotCopied(logger, node, e.Status.Detail);
        }
    }

    /// <summary>Copies what a node recorded since the last time.</summary>
    private async Task FollowAsync(string node, CancellationToken ct)
    {
        if (!_positions.TryGetValue(node, out var position))
        {
            position = await NewestAsync(node, long.MaxValue, ct);
        }

        _positions[node] = await CopyAsync(node, node, position, long.MaxValue, ct);
    }

    /// <summary>Copies what this node recorded before this start and has no more.</summary>
    private async Task TakeBackAsync(string node, long start, CancellationToken ct)
    {
        await CopyAsync(node, self.Node, await NewestAsync(self.Node, start, ct), start, ct);
        _asked.Add(node);
    }

    /// <summary>The number of the newest record of a node that is here and was made before another one.</summary>
    private async Task<long> NewestAsync(string node, long before, CancellationToken ct)
    {
        var request = new ReadRequest
        {
            Subjects = { IndexTerms.Node(node) },
            Node = node,
            Until = before,
            NewestFirst = true,
            Limit = 1,
        };
        using var call = Journal().Journal.Read(request, cancellationToken: ct);
        return await call.ResponseStream.MoveNext(ct) ? call.ResponseStream.Current.Record.Sequence : 0;
    }

    /// <summary>Copies records from another node's journal, and answers the number of the last.</summary>
    private async Task<long> CopyAsync(string from, string recordedBy, long after, long until, CancellationToken ct)
    {
        var request = new ListHistoryRequest
        {
            RecordedBy = recordedBy,
            Node = recordedBy,
            Since = Sequence.TimeOf(after + 1).ToTimestamp(),
            Until = until == long.MaxValue ? null : Sequence.TimeOf(until).ToTimestamp(),
            Details = true,
        };
        var batch = new AppendRequest();
        var bytes = 0;
        await foreach (var record in sources.ReadOtherAsync(from, request, ct))
        {
            var packed = HistoryRecords.Pack(record);
            batch.Records.Add(packed);
            (after, bytes) = (record.Sequence, bytes + packed.CalculateSize());
            if (batch.Records.Count < BatchRecords && bytes < BatchBytes)
            {
                continue;
            }

            await AppendAsync(batch, ct);
            (batch, bytes) = (new AppendRequest(), 0);
        }
        if (batch.Records.Count > 0)
        {
            await AppendAsync(batch, ct);
        }

        return after;
    }

    private async Task AppendAsync(AppendRequest batch, CancellationToken ct)
    {
        var journal = Journal();
        batch.DriverGeneration = journal.Generation;
        await journal.Journal.AppendAsync(batch, cancellationToken: ct);
    }

    private DriverConnection Journal() => drivers.Active(Capability.Journal)
        ?? throw new RpcException(new Status(StatusCode.Unavailable, $"{self.Node} has no journal now"));

    [LoggerMessage(
        2101, LogLevel.Debug, "Records of {Node} are not copied now: {Reason}", EventName = "HistoryNotCopied")]
    private static partial void LogNotCopied(ILogger logger, string node, string reason);
}
