using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.V1;

namespace Microkernel.Api;

/// <summary>The errors with which calls are refused.</summary>
internal static class CallErrors
{
    public static RpcException Invalid(string field, string value, string expected) =>
        Invalid($"{field}: '{value}': expected {expected}");

    public static RpcException Invalid(string message) => new(new Status(StatusCode.InvalidArgument, message));

    public static RpcException Precondition(string message) => new(new Status(StatusCode.FailedPrecondition, message));

    public static RpcException NotFound(string message) => new(new Status(StatusCode.NotFound, message));

    public static RpcException Denied(string message) => new(new Status(StatusCode.PermissionDenied, message));

    public static RpcException Aborted(string message) => new(new Status(StatusCode.Aborted, message));

    public static RpcException Unavailable(string message) => new(new Status(StatusCode.Unavailable, message));

    /// <param name="title">The object's kind and name.</param>
    /// <param name="read">The revision that the caller has read.</param>
    /// <param name="stored">Its revision now; null if it is gone.</param>
    public static RpcException ObjectChanged(string title, long read, long? stored) => Aborted(stored is null
        ? $"{title} was deleted after it was read (metadata.revision is {read})"
        : $"{title} was changed after it was read (metadata.revision is {read}, but the stored one is {stored})")
        .WithCode(CallFailureCode.ObjectChanged);

    /// <summary>Adds the code by which programs tell an error from others with the same status.</summary>
    public static RpcException WithCode(this RpcException error, CallFailureCode code)
    {
        var details = new Google.Rpc.Status
        {
            Code = (int)error.StatusCode,
            Message = StatusMessage.Shorten(error.Status.Detail, ErrorTruncation.MessageMax),
            Details = { Any.Pack(new CallFailure { Code = code }) },
        };
        return details.ToRpcException();
    }
}
