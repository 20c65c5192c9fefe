using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Kernel.State;
using Microkernel.Security.Identities;
using Microkernel.Store;

namespace Microkernel.Api.Security;

/// <summary>
/// Authorizes requests of etcd's API: restricts drivers to their own keys, <c>/drivers/NAME/</c>, and audits changes of
/// the cluster's own keys.
/// </summary>
/// <param name="trail">Finds the trail, which writes to the store that this gate is part of.</param>
/// <param name="isHistoryDue">Says whether the store has gone back in time, and its history has no name yet.</param>
internal sealed class StoreAuthorizer(Func<AuditTrail> trail, Func<bool> isHistoryDue) : IStoreAuthorizer
{
    private static readonly ByteString Own = ByteString.CopyFromUtf8(Table.Root);
    private static readonly ByteString History = ByteString.CopyFromUtf8(Tables.History.Key);

    /// <inheritdoc/>
    public void Check(IMessage request, ServerCallContext context)
    {
        // By this key a sidecar learns whether its own keys describe the present.
        if (request is RangeRequest read && read.Key == History && isHistoryDue())
        {
            throw CallErrors.Unavailable("the store was restored or recovered, and has no leader yet");
        }

        var caller = Caller.Of(context);
        if (caller.Role != Role.Driver)
        {
            return;
        }

        var mine = ByteString.CopyFromUtf8($"/drivers/{caller.Name}/");
        if (Ranges(request).Any(range => !IsWithin(range, mine)))
        {
            throw CallErrors.Denied($"driver {caller.Name} may reach {mine.ToStringUtf8()} alone");
        }
    }

    /// <inheritdoc/>
    public void Changed(IMessage request, ServerCallContext context)
    {
        if (Caller.Of(context).Role == Role.Node)
        {
            return;
        }

        var touched = Ranges(request).Where(range => Touches(range, Own))
            .Select(range => range.Key.ToStringUtf8()).ToList();
        if (touched.Count > 0)
        {
            _ = trail().WriteAsync(trail().Begin(context, touched[0], string.Join(", ", touched)));
        }
    }

    /// <summary>The keys that a request reads or writes.</summary>
    private static IEnumerable<(ByteString Key, ByteString End)> Ranges(IMessage request) => request switch
    {
        RangeRequest range => [(range.Key, range.RangeEnd)],
        PutRequest put => [(put.Key, ByteString.Empty)],
        DeleteRangeRequest delete => [(delete.Key, delete.RangeEnd)],
        TxnRequest txn => txn.Compare.Select(compare => (compare.Key, compare.RangeEnd))
            .Concat(txn.Success.Concat(txn.Failure).SelectMany(Ranges)),
        WatchRequest { CreateRequest: { } watch } => [(watch.Key, watch.RangeEnd)],
        _ => [],
    };

    private static IEnumerable<(ByteString Key, ByteString End)> Ranges(RequestOp operation) =>
        operation.RequestCase switch
        {
            RequestOp.RequestOneofCase.RequestRange => Ranges(operation.RequestRange),
            RequestOp.RequestOneofCase.RequestPut => Ranges(operation.RequestPut),
            RequestOp.RequestOneofCase.RequestDeleteRange => Ranges(operation.RequestDeleteRange),
            RequestOp.RequestOneofCase.RequestTxn => Ranges(operation.RequestTxn),
            _ => [],
        };

    /// <summary>
    /// Whether every key of a range begins so. A range without end is one key; an end of one zero is all that follow.
    /// </summary>
    private static bool IsWithin((ByteString Key, ByteString End) range, ByteString prefix) =>
        range.Key.Span.StartsWith(prefix.Span) &&
        (range.End.IsEmpty ||
            (!(range.End.Length == 1 && range.End[0] == 0) &&
             range.End.Span.SequenceCompareTo(KeyPrefix.EndOf(prefix).Span) <= 0));

    private static bool Touches((ByteString Key, ByteString End) range, ByteString prefix) =>
        range.Key.Span.StartsWith(prefix.Span) ||
        (!range.End.IsEmpty && range.Key.Span.SequenceCompareTo(prefix.Span) < 0 &&
            ((range.End.Length == 1 && range.End[0] == 0) || range.End.Span.SequenceCompareTo(prefix.Span) > 0));
}
