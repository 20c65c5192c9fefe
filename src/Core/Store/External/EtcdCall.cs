using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>Makes one call of a member of etcd.</summary>
/// <param name="invoker">The member.</param>
/// <param name="options">Metadata, deadline and cancellation.</param>
internal delegate Task<T> EtcdCall<T>(CallInvoker invoker, CallOptions options);
