using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>An agent was not called.</summary>
internal class NotBegunException(Status status) : RpcException(status);
