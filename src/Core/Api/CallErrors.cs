using Grpc.Core;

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
}
