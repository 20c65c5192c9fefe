using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>The API of this node's core. Other nodes are reached through it.</summary>
internal sealed class CoreClients(IDriverSession session) : IDisposable
{
    private readonly GrpcChannel _channel = DriverSocketChannel.Open(session.CoreSocket);

    public DrillService.DrillServiceClient Drills => new(_channel);

    public ClusterService.ClusterServiceClient Cluster => new(_channel);

    public ObjectService.ObjectServiceClient Objects => new(_channel);

    public OperationService.OperationServiceClient Operations => new(_channel);

    public NodeDriverService.NodeDriverServiceClient Drivers => new(_channel);

    public FencingService.FencingServiceClient Fencings => new(_channel);

    public void Dispose() => _channel.Dispose();
}
