using Etcdserverpb;
using Google.Protobuf.Collections;

namespace Microkernel.Store.External;

/// <summary>
/// Sends a large transaction as several within one. etcd limits the operations of each level, not their sum, and
/// carries the whole out at one revision, or not at all.
/// </summary>
internal static class TransactionNesting
{
    /// <summary>etcd's limit of operations and of conditions, unless `--max-txn-ops` says otherwise.</summary>
    private const int OperationsMax = 128;

    /// <summary>Returns what etcd takes for the request: up to 4096 operations in each branch.</summary>
    /// <param name="request">The request; returned as it is if it is small, or too large for this as well.</param>
    public static TxnRequest Nest(TxnRequest request)
    {
        int most = Math.Max(request.Success.Count, request.Failure.Count);
        if (most <= OperationsMax)
        {
            return request;
        }

        for (int groups = 2; groups < OperationsMax; groups++)
        {
            // What a level uses is taken from those within it.
            int size = OperationsMax - Math.Max(groups, request.Compare.Count);
            if (groups * size < most)
            {
                continue;
            }

            var nested = new TxnRequest { Compare = { request.Compare } };
            nested.Success.AddRange(Group(request.Success, groups, size));
            nested.Failure.AddRange(Group(request.Failure, groups, size));
            return nested;
        }

        return request;
    }

    /// <summary>Returns the response as the request that was nested would have got it.</summary>
    public static TxnResponse Flatten(TxnRequest request, TxnResponse response)
    {
        if (response.Responses.Count == (response.Succeeded ? request.Success : request.Failure).Count)
        {
            return response;
        }

        var flat = new TxnResponse { Header = response.Header, Succeeded = response.Succeeded };
        flat.Responses.AddRange(response.Responses.SelectMany(group => group.ResponseTxn.Responses));
        return flat;
    }

    private static IEnumerable<RequestOp> Group(RepeatedField<RequestOp> operations, int groups, int size) =>
        operations.Count <= groups
            ? operations
            : operations.Chunk(size)
                .Select(group => new RequestOp { RequestTxn = new TxnRequest { Success = { group } } });
}
