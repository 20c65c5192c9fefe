using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>The API of this node's core. Other nodes are reached through it.</summary>
internal sealed class CoreClients(IDriverSession session) : IDisposable
{
    /// <summary>Opened at the first call, since only the core's handshake names its socket.</summary>
    private readonly Lazy<GrpcChannel> _channel = new(() => DriverSocketChannel.Open(session.CoreSocket));

    public DrillService.DrillServiceClient Drills => new(_channel.Value);

    public ClusterService.ClusterServiceClient Cluster => new(_channel.Value);

    public ObjectService.ObjectServiceClient Objects => new(_channel.Value);

    public OperationService.OperationServiceClient Operations => new(_channel.Value);

    public NodeDriverService.NodeDriverServiceClient Drivers => new(_channel.Value);

    public FencingService.FencingServiceClient Fencings => new(_channel.Value);

    public void Dispose()
    {
        if (_channel.IsValueCreated)
        {
            _channel.Value.Dispose();
        }
    }
}
