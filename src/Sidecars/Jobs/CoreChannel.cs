using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver;

namespace Microkernel.Jobs;

/// <summary>The API of this node's core, which takes the sidecar for an administrator.</summary>
internal sealed class CoreChannel(IDriverSession session)
{
    /// <summary>Opened at the first call, since only the core's handshake names its socket.</summary>
    private readonly Lazy<GrpcChannel> _channel = new(() => DriverSocketChannel.Open(session.CoreSocket));

    public CallInvoker Invoker => _channel.Value.CreateCallInvoker();
}
