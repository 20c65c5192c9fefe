using Grpc.Core;

namespace Microkernel.Api.Calls;

/// <summary>Writes to streams that the expiry of a token may end.</summary>
internal static class ResponseStreams
{
    /// <summary>
    /// Writes unless the call has ended. A write that gRPC itself cancels resets the stream, and the caller learns no
    /// reason.
    /// </summary>
    public static Task SendAsync<T>(this IServerStreamWriter<T> stream, T message, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        return stream.WriteAsync(message, CancellationToken.None);
    }
}
