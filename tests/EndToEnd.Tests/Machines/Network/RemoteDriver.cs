using System.Net.Sockets;
using System.Text;
using Google.Protobuf.WellKnownTypes;
using Grpc.Net.Client;
using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.MachineTests.Network;

/// <summary>
/// A driver on a host of the lab that gets its orders from a test, as from a core, and no core beside it.
/// </summary>
internal sealed class RemoteDriver : IDisposable
{
    private const int Port = 7001;

    private readonly GrpcChannel _channel;
    private readonly ResourceService.ResourceServiceClient _resources;
    private int _operations;

    private RemoteDriver(GrpcChannel channel)
    {
        _channel = channel;
        _resources = new ResourceService.ResourceServiceClient(channel);
    }

    /// <summary>Makes a host start a driver when it boots, and pass a port on to the driver's socket.</summary>
    public static void Install(Host host, string name)
    {
        var socket = $"{CoreConfiguration.DriverDirectory}/{name}/lab.sock";
        new HostService(host, name).Install(
        [
            ClusterPrograms.OnHost($"microkernel-driver-{name}"),
            "--driver-dir", CoreConfiguration.DriverDirectory, "--instance", "lab",
        ]);
        new HostService(host, $"{name}-port").Install(
            ["socat", $"TCP-LISTEN:{Port},fork,reuseaddr", $"UNIX-CONNECT:{socket}"]);
    }

    /// <summary>Makes the driver on a host the acting one.</summary>
    /// <exception cref="Grpc.Core.RpcException">It does not answer yet.</exception>
    public static async Task<RemoteDriver> ConnectAsync(Lab lab, string address, CancellationToken cancellationToken)
    {
        var channel = GrpcChannel.ForAddress("http://driver", new GrpcChannelOptions
        {
            HttpHandler = new SocketsHttpHandler { ConnectCallback = (_, ct) => DialAsync(lab, address, ct) },
            DisposeHttpClient = true,
        });
        var driver = new DriverService.DriverServiceClient(channel);
        await driver.HandshakeAsync(
            new HandshakeRequest { Cluster = "lab", Node = "n1", CoreEpoch = 1, ProtocolVersions = { 1 } },
            cancellationToken: cancellationToken);
        await driver.ActivateAsync(
            new ActivateRequest { Generation = 1, Activation = Activation.Active },
            cancellationToken: cancellationToken);
        return new RemoteDriver(channel);
    }

    /// <summary>Has a resource acted on.</summary>
    public async Task<ExecuteResponse> ActAsync(
        string agent, string resource, ResourceAction action, TimeSpan timeout, CancellationToken cancellationToken,
        params (string Name, string Value)[] parameters)
    {
        var request = new ExecuteRequest
        {
            OperationId = $"op{Interlocked.Increment(ref _operations)}",
            Token = new FencingToken { Term = 1, Step = 1 },
            DriverGeneration = 1,
            Resource = resource,
            Agent = agent,
            Action = action,
            Timeout = timeout.ToDuration(),
        };
        foreach (var (name, value) in parameters)
        {
            request.Parameters.Add(name, value);
        }

        return await _resources.ExecuteAsync(request, cancellationToken: cancellationToken);
    }

    public void Dispose() => _channel.Dispose();

    // The lab's relay reads the address from the first line.
    private static async ValueTask<Stream> DialAsync(Lab lab, string address, CancellationToken cancellationToken)
    {
        var relay = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await relay.ConnectAsync(new UnixDomainSocketEndPoint(lab.RelaySocket), cancellationToken);
        var stream = new NetworkStream(relay, ownsSocket: true);
        await stream.WriteAsync(Encoding.UTF8.GetBytes($"{address}:{Port}\n"), cancellationToken);
        return stream;
    }
}
