using Grpc.Core;

namespace Microkernel.Rpc;

/// <summary>Makes a gRPC method one whose messages are plain objects; nothing changes on the wire.</summary>
/// <remarks>
/// gRPC reaches its generic code through generic virtual methods. A program of machine code builds all of that at run
/// time for each pair of message types, about 100 kB a method, and keeps it. Untyped methods share one copy.
/// </remarks>
internal static class UntypedMethod
{
    public static Method<object, object> Of<TRequest, TResponse>(Method<TRequest, TResponse> method) => new(
        method.Type, method.ServiceName, method.Name, Of(method.RequestMarshaller), Of(method.ResponseMarshaller));

    private static Marshaller<object> Of<T>(Marshaller<T> typed) => new(
        (message, context) => typed.ContextualSerializer((T)message, context),
        context => typed.ContextualDeserializer(context)!);
}
