using Google.Protobuf;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.Calls;

/// <summary>
/// Answers INVALID_ARGUMENT where a request is no protobuf message. The server reads it before any interceptor runs,
/// and would answer UNKNOWN as for a fault of its own.
/// </summary>
internal static class MalformedMessages
{
    /// <summary>Handles a request, and corrects the answer while nothing of it is sent.</summary>
    public static async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        if (context.Response.HasStarted ||
            context.Features.Get<IServerCallContextFeature>()?.ServerCallContext.Status.DebugException
                is not InvalidProtocolBufferException malformed)
        {
            return;
        }

        StatusMessage.Set(
            context.Response.Headers, StatusCode.InvalidArgument, $"the request is malformed: {malformed.Message}");
    }
}
