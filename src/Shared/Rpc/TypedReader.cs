using Grpc.Core;

namespace Microkernel.Rpc;

/// <summary>Gives the messages of an untyped stream their type back.</summary>
internal sealed class TypedReader<T>(IAsyncStreamReader<object> untyped) : IAsyncStreamReader<T>
{
    public T Current => (T)untyped.Current;

    public Task<bool> MoveNext(CancellationToken cancellationToken) => untyped.MoveNext(cancellationToken);
}
