using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Store.Transactions;

namespace Microkernel.Store.Replication;

/// <summary>
/// What a request must be like whatever the store holds: the rules in the comments of its message, and the limits of
/// <see cref="StoreOptions"/>. The member that is asked checks them, so that no such request enters the log.
/// </summary>
internal sealed class RequestRules(StoreOptions options)
{
    /// <summary>About 285 years, as etcd answers.</summary>
    private const long LeaseSecondsMax = 9_000_000_000;

    /// <summary>Lets a request pass.</summary>
    /// <exception cref="StoreException">It breaks a rule.</exception>
    public void Enforce(IMessage request)
    {
        var broken = BrokenBy(request, options.TransactionOperationsMax);
        if (request is TxnRequest transaction)
        {
            broken ??= OverlapCheck.Find(transaction.Success) ?? OverlapCheck.Find(transaction.Failure);
        }

        if (broken is null && request is not RangeRequest && request.CalculateSize() > options.RequestSizeBytesMax)
        {
            broken = StoreError.RequestTooLarge;
        }

        if (broken is not null)
        {
            throw new StoreException(broken);
        }
    }

    /// <summary>Returns the first rule that a request, or a part of one, breaks.</summary>
    /// <param name="part">The request or part.</param>
    /// <param name="room">How long each list of a transaction may be at this depth.</param>
    private static StoreError? BrokenBy(IMessage? part, int room) => part switch
    {
        RangeRequest { Key.IsEmpty: true } or PutRequest { Key.IsEmpty: true }
            or DeleteRangeRequest { Key.IsEmpty: true } or Compare { Key.IsEmpty: true } => StoreError.EmptyKey,
        RangeRequest range when !Enum.IsDefined(range.SortOrder) || !Enum.IsDefined(range.SortTarget) =>
            StoreError.InvalidSortOption,
        PutRequest { IgnoreValue: true, Value.IsEmpty: false } => StoreError.ValueProvided,
        PutRequest { IgnoreLease: true, Lease: not 0 } => StoreError.LeaseProvided,
        LeaseGrantRequest { TTL: > LeaseSecondsMax } => StoreError.LeaseTtlTooLarge,
        // An odd answer, but the one that clients get from etcd.
        RequestOp { RequestCase: RequestOp.RequestOneofCase.None } => StoreError.KeyNotFound,
        RequestOp one => BrokenBy(
            (IMessage?)one.RequestPut ?? (IMessage?)one.RequestRange ?? (IMessage?)one.RequestDeleteRange
                ?? one.RequestTxn,
            room),
        TxnRequest transaction => BrokenWithin(transaction, room),
        _ => null,
    };

    /// <summary>The longest list of a transaction takes room from those nested in it.</summary>
    private static StoreError? BrokenWithin(TxnRequest request, int room)
    {
        int left = room - Math.Max(request.Compare.Count, Math.Max(request.Success.Count, request.Failure.Count));
        return left < 0
            ? StoreError.TooManyOperations
            : request.Compare.Concat<IMessage>(request.Success).Concat(request.Failure)
                .Select(part => BrokenBy(part, left)).FirstOrDefault(broken => broken is not null);
    }
}
