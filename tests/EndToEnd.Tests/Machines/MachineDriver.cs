using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests;

/// <summary>A driver on a virtual machine, with no core there: the test gives its orders.</summary>
public sealed class MachineDriver : IDisposable
{
    /// <summary>Where the driver looks for its core; a test may serve the store there.</summary>
    public const string CoreSocket = "/run/core.sock";

    private const int Port = 7999;
    private const string Directory = "/run/drivers";
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromMinutes(4);

    private readonly Host _host;
    private readonly GrpcChannel _channel;
    private readonly DriverService.DriverServiceClient _driver;
    private readonly ResourceService.ResourceServiceClient _resources;
    private ulong _orders;

    private MachineDriver(Lab lab, Host host)
    {
        _host = host;
        var address = $"{lab.Topology.Network(LabTopology.Service).AddressOf(host.Spec)}:{Port}";
        _channel = GrpcChannel.ForAddress("http://driver", new GrpcChannelOptions
        {
            HttpHandler = new SocketsHttpHandler { ConnectCallback = (_, token) => DialAsync(lab, address, token) },
            DisposeHttpClient = true,
        });
        _driver = new DriverService.DriverServiceClient(_channel);
        _resources = new ResourceService.ResourceServiceClient(_channel);
    }

    /// <summary>Installs a driver on a machine; it starts when the machine boots.</summary>
    /// <param name="host">The machine.</param>
    /// <param name="name">Name of the driver, as <c>drbd</c>.</param>
    /// <param name="arguments">Options of its own.</param>
    public static void Install(Host host, string name, params string[] arguments)
    {
        new HostService(host, name).Install(
        [
            ClusterPrograms.OnHost($"microkernel-driver-{name}"), "--driver-dir", Directory, "--instance", "a",
            .. arguments,
        ]);
        new HostService(host, "relay").Install(
            ["socat", $"TCP-LISTEN:{Port},fork,reuseaddr", $"UNIX-CONNECT:{Directory}/{name}/a.sock"]);
    }

    /// <summary>Waits for the driver and makes it act.</summary>
    public static async Task<MachineDriver> ActivateAsync(
        Lab lab, Host host, TimeSpan patience, CancellationToken token)
    {
        var driver = new MachineDriver(lab, host);
        var greeting = new HandshakeRequest
        {
            Cluster = "c",
            Node = host.Name,
            CoreEpoch = 1,
            CoreSocket = CoreSocket,
            ProtocolVersions = { 1 },
        };
        // Until it has started there is nobody behind the port.
        for (var end = DateTime.UtcNow + patience; ; await Task.Delay(500, token))
        {
            try
            {
                await driver._driver.HandshakeAsync(greeting, cancellationToken: token);
                break;
            }
            catch (RpcException e) when (
                e.StatusCode is StatusCode.Unavailable or StatusCode.Internal && DateTime.UtcNow < end)
            {
            }
        }

        await driver._driver.ActivateAsync(
            new ActivateRequest { Generation = 1, Activation = Activation.Active }, cancellationToken: token);
        return driver;
    }

    /// <summary>Has an action carried out on a resource and returns how it ended.</summary>
    public async Task<ExecuteResponse> ActAsync(
        ResourceAction action, string agent, IReadOnlyDictionary<string, string> parameters, CancellationToken token,
        params (string Name, string Value)[] meta)
    {
        var request = new ExecuteRequest
        {
            OperationId = (++_orders).ToString(CultureInfo.InvariantCulture),
            Token = new FencingToken { Term = 1, Step = _orders },
            DriverGeneration = 1,
            Resource = "r0",
            Agent = agent,
            Action = action,
            Parameters = { parameters.ToDictionary() },
            Meta = { meta.ToDictionary(pair => pair.Name, pair => pair.Value) },
            Timeout = OperationTimeout.ToDuration(),
        };
        var response = await _resources.ExecuteAsync(request, cancellationToken: token);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{_host.Name} {action}: {response.Outcome} {response.State} after"
            + $" {response.Duration.ToTimeSpan().TotalSeconds:F1} s: {response.Reason}");
        return response;
    }

    /// <summary>Returns how well the driver says that it can work.</summary>
    public async Task<Health> HealthAsync(CancellationToken token) =>
        (await _driver.GetHealthAsync(new GetHealthRequest(), cancellationToken: token)).Health;

    /// <inheritdoc/>
    public void Dispose() => _channel.Dispose();

    private static async ValueTask<Stream> DialAsync(Lab lab, string address, CancellationToken token)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(lab.RelaySocket), token);
        var stream = new NetworkStream(socket, ownsSocket: true);
        await stream.WriteAsync(Encoding.UTF8.GetBytes($"{address}\n"), token);
        return stream;
    }
}
