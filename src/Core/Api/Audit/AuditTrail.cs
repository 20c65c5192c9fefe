using System.Globalization;
using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.History;
using Microkernel.Kernel;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Security.Identities;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Audit;

/// <summary>Writes who did what into the store, values of secrets left out.</summary>
internal sealed partial class AuditTrail(
    StateWriter writer, HistoryRecorder history, NodeIdentity self, TimeProvider time, ILogger<AuditTrail> logger)
    : IFencingAudit
{
    private const int DetailLengthMax = 4096;

    /// <summary>Changes in one record: an object can be large, and a record is one value of the store.</summary>
    private const int ChangesMax = 50;

    /// <summary>Bytes of a transaction for what it compares, and for the lengths of what it writes.</summary>
    private const int FrameBytes = 1024;

    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(2);

    private long _lastKey;

    /// <summary>Begins a record of a call.</summary>
    public AuditRecord Begin(ServerCallContext context, string target, string detail)
    {
        var caller = Caller.Of(context);
        return new AuditRecord
        {
            Time = time.GetUtcNow().ToTimestamp(),
            Who = caller.Name,
            Role = caller.Role.Text(),
            Serial = caller.Serial,
            Origin = caller.Origin,
            Node = self.Node,
            Action = context.Method,
            Target = Cut(target),
            Detail = Cut(detail),
            Outcome = nameof(StatusCode.OK),
        };
    }

    /// <summary>Begins a record of what the cluster itself did.</summary>
    public AuditRecord Begin(string action, string target, string detail, bool succeeded) => new()
    {
        Time = time.GetUtcNow().ToTimestamp(),
        Who = "leader:" + self.Node,
        Role = Role.Node.Text(),
        Origin = "local",
        Node = self.Node,
        Action = action,
        Target = Cut(target),
        Detail = Cut(detail),
        Outcome = succeeded ? nameof(StatusCode.OK) : nameof(StatusCode.Aborted),
    };

    /// <summary>Returns the writes of a record, for the transaction that makes its changes.</summary>
    /// <param name="record">The record.</param>
    /// <param name="changes">What it tells of each object.</param>
    /// <param name="with">What else the transaction writes. Objects that find no room beside it are recorded by
    /// name.</param>
    public IEnumerable<RequestOp> Writes(
        AuditRecord record, IReadOnlyList<AuditChange> changes, IEnumerable<RequestOp> with)
    {
        var room = writer.RequestBytes - FrameBytes - with.Sum(write => write.CalculateSize() + 8L);
        var told = AuditContents.Fit([.. changes.Select(Redaction.WithoutSecrets)], room);
        return Parts(record, told).Select(part => ApiTables.Audit.Put(NextKey(), part));
    }

    /// <summary>The transaction that made the changes is done: from now on they are history.</summary>
    public void Committed(AuditRecord record, IReadOnlyList<AuditChange> changes)
    {
        foreach (var part in Parts(record, [.. changes.Select(Redaction.WithoutSecrets)]))
        {
            history.Record(new HistoryRecord { Change = part });
        }
    }

    public Task WriteAsync(FencingRecord fencing) =>
        WriteAsync(Begin("fence", "Node/" + fencing.Node, fencing.Reason, succeeded: fencing.VerifiedOff));

    /// <summary>Writes a record by itself; that it cannot be written is logged, what it is about continues.</summary>
    public async Task WriteAsync(AuditRecord record)
    {
        history.Record(new HistoryRecord { Change = record });
        using var deadline = new CancellationTokenSource(WriteTimeout, time);
        try
        {
            await writer.PutAsync(ApiTables.Audit, NextKey(), record, deadline.Token);
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException or Store.StoreException)
        {
            LogUnwritten(logger, record.Action, record.Who, record.Origin, record.Target, record.Outcome, e.Message);
        }
    }

    private static IEnumerable<AuditRecord> Parts(AuditRecord record, IReadOnlyList<AuditChange> changes)
    {
        foreach (var some in changes.Count == 0 ? [[]] : changes.Chunk(ChangesMax))
        {
            var part = record.Clone();
            part.Changes.Add(some);
            yield return part;
        }
    }

    /// <summary>Keys rise with time, on every node.</summary>
    private string NextKey()
    {
        var now = time.GetUtcNow().UtcTicks;
        long last, next;
        do
        {
            last = Interlocked.Read(ref _lastKey);
            next = Math.Max(now, last + 1);
        }
        while (Interlocked.CompareExchange(ref _lastKey, next, last) != last);
        return $"{next.ToString("D19", CultureInfo.InvariantCulture)}/{self.Node}";
    }

    private static string Cut(string text) => text.Length <= DetailLengthMax ? text : text[..DetailLengthMax] + "...";
}
