using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.Security.Tls;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>
/// The administrator's machine: it has the certificate that <c>mkctl init</c> made, and outlasts every node.
/// </summary>
public sealed class Workstation : Terminal, IDisposable
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(20);

    private readonly Cluster _cluster;
    private readonly ConcurrentDictionary<Host, GrpcChannel> _channels = [];

    internal Workstation(Cluster cluster, Host host)
        : base(host, 2 * cluster.Patience, cluster.Cancellation) => _cluster = cluster;

    /// <inheritdoc/>
    protected override IEnumerable<string> Variables =>
    [
        "MKCTL_CA=/run/host/ca.crt", "MKCTL_CERT=/run/host/admin.crt", "MKCTL_KEY=/run/host/admin.key",
        $"MKCTL_CONTEXT={string.Join(',', _cluster.Nodes.Values.Select(node => AddressOf(node.Host)))}",
    ];

    /// <summary>Returns the status that a node reports.</summary>
    /// <exception cref="CommandFailedException">It does not answer.</exception>
    internal async Task<GetStatusResponse> StatusAsync(Host node)
    {
        try
        {
            return await new ClusterService.ClusterServiceClient(ChannelTo(node)).GetStatusAsync(
                new(), deadline: DateTime.UtcNow + CallTimeout, cancellationToken: _cluster.Cancellation);
        }
        catch (RpcException e)
        {
            _channels.TryRemove(node, out var broken);
            broken?.Dispose();
            throw new CommandFailedException(new CommandResult($"{node.Name}: GetStatus", 1, "", e.Message));
        }
    }

    /// <summary>Returns the events that the cluster has kept.</summary>
    internal async Task<IReadOnlyList<Event>> EventsAsync(Host node)
    {
        using var call = new EventService.EventServiceClient(ChannelTo(node))
            .ListEvents(new(), cancellationToken: _cluster.Cancellation);
        return await call.ResponseStream.ReadAllAsync().Select(answer => answer.Event).ToListAsync();
    }

    /// <summary>Runs a drill.</summary>
    public async Task<DrillReport> DrillAsync(Host node) => (await new DrillService.DrillServiceClient(ChannelTo(node))
        .RunDrillAsync(new() { ReuseAnswers = true }, cancellationToken: _cluster.Cancellation)).Report;

    /// <summary>Returns the token of a session.</summary>
    /// <exception cref="RpcException">The node refuses.</exception>
    public async Task<string> SignInAsync(Host node, string name, string password) =>
        (await new SignInService.SignInServiceClient(ChannelTo(node)).SignInAsync(
            new() { Password = new() { Name = name, Password = password } },
            cancellationToken: _cluster.Cancellation)).Token;

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var channel in _channels.Values)
        {
            channel.Dispose();
        }
    }

    private GrpcChannel ChannelTo(Host node) =>
        _channels.GetOrAdd(node, key => GrpcChannel.ForAddress(
            $"https://{AddressOf(key)}",
            new GrpcChannelOptions
            {
                HttpHandler =
                    new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, token) => DialAsync(key, token) },
                DisposeHttpClient = true,
            }));

    private async ValueTask<Stream> DialAsync(Host node, CancellationToken token)
    {
        var relay = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await relay.ConnectAsync(new UnixDomainSocketEndPoint(_cluster.Lab.RelaySocket), token);
        await relay.SendAsync(Encoding.UTF8.GetBytes($"{AddressOf(node)}\n"), token);
        var identity = TlsIdentity.Load(new TlsFiles(PathOf("admin.crt"), PathOf("admin.key"), PathOf("ca.crt")));
        return await new TlsOptionsFactory(identity, cluster: null, new TlsMetrics())
            .DialAsync(new NetworkStream(relay, ownsSocket: true), node.Name, token);
    }

    private string AddressOf(Host node) =>
        $"{_cluster.Lab.Topology.Network(LabTopology.Service).AddressOf(node.Spec)}:{CoreConfiguration.ApiPort}";

    private string PathOf(string name) => Path.Combine(Host.Home, name);
}
