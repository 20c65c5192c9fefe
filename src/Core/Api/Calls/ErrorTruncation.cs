using Grpc.Core;
using Grpc.Core.Interceptors;

namespace Microkernel.Api.Calls;

/// <summary>
/// Explains an outage of the store, and truncates the messages of failed calls. gRPC's C core, on which the clients for
/// Python, Ruby, PHP and C++ are built, accepts 8 KiB of metadata; with more the real error is lost.
/// </summary>
internal sealed class ErrorTruncation : Interceptor
{
    /// <summary>Bytes of a message when it is encoded.</summary>
    public const int MessageMax = 1024;

    /// <summary>
    /// Bytes of a google.rpc.Status. In base64, with the message and the usual headers, that is 8 KiB.
    /// </summary>
    public const int DetailsMax = 5000;

    /// <summary>Most bytes that one character of a text can take.</summary>
    private const int CharacterMax = 9;

    public override async Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request, ServerCallContext context, UnaryServerMethod<TRequest, TResponse> continuation)
    {
        try
        {
            return await continuation(request, context);
        }
        catch (RpcException e) when (IsOutage(e, context) || e.Status.Detail.Length > MessageMax / CharacterMax)
        {
            throw Reword(e, context);
        }
    }

    public override async Task ServerStreamingServerHandler<TRequest, TResponse>(
        TRequest request, IServerStreamWriter<TResponse> responseStream, ServerCallContext context,
        ServerStreamingServerMethod<TRequest, TResponse> continuation)
    {
        try
        {
            await continuation(request, responseStream, context);
        }
        catch (RpcException e) when (IsOutage(e, context) || e.Status.Detail.Length > MessageMax / CharacterMax)
        {
            throw Reword(e, context);
        }
    }

    /// <summary>Clients of etcd's API compare the store's own words.</summary>
    private static bool IsOutage(RpcException e, ServerCallContext context) =>
        e is Store.StoreException { StatusCode: StatusCode.Unavailable }
        && context.Method.StartsWith("/microkernel.", StringComparison.Ordinal);

    private static RpcException Reword(RpcException e, ServerCallContext context)
    {
        var message = IsOutage(e, context)
            ? $"no quorum, or no leader now ({e.Status.Detail}): try again; 'mkctl status' shows more"
            : e.Status.Detail;
        return new(new Status(e.StatusCode, StatusMessage.Shorten(message, MessageMax), e), e.Trailers);
    }
}
