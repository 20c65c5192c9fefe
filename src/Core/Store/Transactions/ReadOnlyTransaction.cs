using Etcdserverpb;
using Microkernel.Store.Mvcc;

namespace Microkernel.Store.Transactions;

/// <summary>Recognises and does transactions that need not enter the log.</summary>
internal static class ReadOnlyTransaction
{
    /// <summary>Tells whether neither branch writes.</summary>
    public static bool Is(TxnRequest request) => request.Success.All(Reads) && request.Failure.All(Reads);

    /// <summary>Tells whether all reads, of which there is one, are content with a member's own state.</summary>
    public static bool IsSerializable(TxnRequest request)
    {
        var operations = request.Success.Concat(request.Failure);
        return operations.Any() && operations.All(operation =>
            operation.RequestCase == RequestOp.RequestOneofCase.RequestRange && operation.RequestRange.Serializable);
    }

    /// <summary>Does a transaction that only reads.</summary>
    /// <returns>Why it cannot be done, or null.</returns>
    public static StoreError? Read(in MvccView view, TxnRequest request, out TxnResponse response)
    {
        var plan = new TransactionPlan(request, view);
        response = plan.Response;
        foreach (var step in plan.Steps.Where(step => step.Request.RequestRange is not null))
        {
            if (RangeReader.Read(view, step.Request.RequestRange, view.Revision, out var range) is { } error)
            {
                return error;
            }

            step.Answer.ResponseRange = range;
        }

        return null;
    }

    private static bool Reads(RequestOp operation) =>
        operation.RequestCase == RequestOp.RequestOneofCase.RequestRange
        || (operation.RequestCase == RequestOp.RequestOneofCase.RequestTxn && Is(operation.RequestTxn));
}
