using Etcdserverpb;
using Microkernel.Store.Mvcc;

namespace Microkernel.Store.Transactions;

/// <summary>
/// An operation that a transaction has come to, and the place in the response for its answer. A nested transaction
/// comes behind its own steps, with its answer in place.
/// </summary>
internal readonly record struct TransactionStep(RequestOp Request, ResponseOp Answer);

/// <summary>
/// A transaction whose conditions are decided, those of nested ones too, all on the state before it. What is left is a
/// flat list of steps, and a response that lacks only their answers.
/// </summary>
internal sealed class TransactionPlan
{
    private readonly List<TransactionStep> _steps = [];

    public TransactionPlan(TxnRequest request, in MvccView view) => Response = Decide(request, view);

    /// <summary>Gets the steps, in the order in which they are done.</summary>
    public IReadOnlyList<TransactionStep> Steps => _steps;

    public TxnResponse Response { get; }

    private TxnResponse Decide(TxnRequest request, in MvccView view)
    {
        var response = new TxnResponse { Header = new ResponseHeader { Revision = view.Revision }, Succeeded = true };
        for (int i = 0; i < request.Compare.Count && response.Succeeded; i++)
        {
            response.Succeeded = request.Compare[i].HoldsIn(view);
        }

        foreach (var operation in response.Succeeded ? request.Success : request.Failure)
        {
            var answer = new ResponseOp();
            response.Responses.Add(answer);
            if (operation.RequestTxn is { } nested)
            {
                answer.ResponseTxn = Decide(nested, view);
            }

            _steps.Add(new TransactionStep(operation, answer));
        }

        return response;
    }
}
