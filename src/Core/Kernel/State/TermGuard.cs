using Grpc.Core;

namespace Microkernel.Kernel.State;

/// <summary>
/// Refuses actions of a term lower than the highest that this node has seen, in actions or in Raft itself.
/// </summary>
internal sealed class TermGuard(Func<ulong> raftTerm)
{
    private ulong _highest;

    /// <exception cref="RpcException">ABORTED: a newer leader dispatches actions.</exception>
    public void Check(ulong term)
    {
        var seen = Math.Max(_highest, raftTerm());
        if (term < seen)
        {
            throw new RpcException(new Status(StatusCode.Aborted, $"term {term} has ended: this node has seen {seen}"));
        }

        _highest = term;
    }
}
