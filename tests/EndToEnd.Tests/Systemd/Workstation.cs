using System.Net.Sockets;
using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Systemd;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Tls;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>
/// The administrator's machine: it has the certificate that <c>mkctl init</c> made, and outlasts every node.
/// </summary>
public sealed class Workstation(Lab lab, IReadOnlyList<SystemdHost> nodes) : IDisposable
{
    private const int Port = 7400;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(20);

    private readonly Dictionary<SystemdHost, GrpcChannel> _channels = [];

    /// <summary>Gets its host, which sees its own folder as <c>/run/host</c>.</summary>
    public Host Host => lab["client"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Copies the certificate from the node that has founded the cluster.</summary>
    public async Task TakeCertificateAsync(SystemdHost founder)
    {
        foreach (var name in (string[])["ca.crt", "admin.crt", "admin.key"])
        {
            PemFiles.WritePrivate(
                PathOf(name), await founder.ShellAsync($"cat {PkiDirectory.Default}/{name}", Cancellation) + "\n");
        }
    }

    /// <summary>
    /// Runs commands up to the first that fails, and returns their output; <c>mkctl</c> tries the nodes in turn.
    /// </summary>
    public async Task<string> ShellAsync(string script) => (await Host.ExecuteAsync(
        [
            "env", "MKCTL_CA=/run/host/ca.crt", "MKCTL_CERT=/run/host/admin.crt", "MKCTL_KEY=/run/host/admin.key",
            $"MKCTL_CONTEXT={string.Join(',', nodes.Select(AddressOf))}",
            "sh", "-ec",
            $"cd /run/host; PATH=$PATH:{Path.GetDirectoryName(ClusterPrograms.OnHost(ClusterPrograms.Client))}\n{script}",
        ],
        nodes[0].Patience, Cancellation)).EnsureSuccess().Output.Trim();

    /// <summary>Declares what a text says.</summary>
    public async Task ApplyAsync(string manifests)
    {
        await File.WriteAllTextAsync(PathOf("manifests.yaml"), manifests, Cancellation);
        await ShellAsync("mkctl apply -f manifests.yaml");
    }

    /// <summary>Waits until a node reports a status that fits.</summary>
    /// <remarks>
    /// By the API: <c>mkctl</c>, started again and again, would take more of the machine than the cluster does.
    /// </remarks>
    public async Task<GetStatusResponse> WaitForAsync(
        SystemdHost node, Func<GetStatusResponse, bool> fits, string expected)
    {
        object? last = null;
        await Eventually.TrueAsync(
            async () => (last = await StatusOrErrorAsync(node)) is GetStatusResponse status && fits(status),
            () => $"{expected}; {node.Name} reports: {last}", (int)node.Patience.TotalSeconds);
        return (GetStatusResponse)last!;
    }

    /// <summary>Returns the events that the cluster has kept.</summary>
    public async Task<IReadOnlyList<Event>> EventsAsync(SystemdHost node)
    {
        using var call = new EventService.EventServiceClient(ChannelTo(node))
            .ListEvents(new(), cancellationToken: Cancellation);
        return await call.ResponseStream.ReadAllAsync(Cancellation).Select(answer => answer.Event)
            .ToListAsync(Cancellation);
    }

    /// <summary>Runs a drill.</summary>
    public async Task<DrillReport> DrillAsync(SystemdHost node) =>
        (await new DrillService.DrillServiceClient(ChannelTo(node))
            .RunDrillAsync(new() { ReuseAnswers = true }, cancellationToken: Cancellation)).Report;

    /// <summary>Returns the token of a session.</summary>
    /// <exception cref="RpcException">The node refuses.</exception>
    public async Task<string> SignInAsync(SystemdHost node, string name, string password) =>
        (await new SignInService.SignInServiceClient(ChannelTo(node)).SignInAsync(
            new() { Password = new() { Name = name, Password = password } }, cancellationToken: Cancellation)).Token;

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var channel in _channels.Values)
        {
            channel.Dispose();
        }
    }

    private async Task<object> StatusOrErrorAsync(SystemdHost node)
    {
        // An emulated processor has better things to do.
        if (node.Spec.Machine is not null)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), Cancellation);
        }

        try
        {
            return await new ClusterService.ClusterServiceClient(ChannelTo(node)).GetStatusAsync(
                new(), deadline: DateTime.UtcNow + CallTimeout, cancellationToken: Cancellation);
        }
        catch (RpcException e)
        {
            _channels.Remove(node, out var broken);
            broken!.Dispose();
            return e.Status;
        }
    }

    private GrpcChannel ChannelTo(SystemdHost node) =>
        _channels.GetValueOrDefault(node) ?? (_channels[node] = GrpcChannel.ForAddress(
            $"https://{AddressOf(node)}",
            new GrpcChannelOptions
            {
                HttpHandler =
                    new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, token) => DialAsync(node, token) },
                DisposeHttpClient = true,
            }));

    private async ValueTask<Stream> DialAsync(SystemdHost node, CancellationToken token)
    {
        var relay = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await relay.ConnectAsync(new UnixDomainSocketEndPoint(lab.RelaySocket), token);
        await relay.SendAsync(Encoding.UTF8.GetBytes($"{AddressOf(node)}\n"), token);
        var identity = TlsIdentity.Load(new TlsFiles(PathOf("admin.crt"), PathOf("admin.key"), PathOf("ca.crt")));
        return await new TlsOptionsFactory(identity, cluster: null, new TlsMetrics())
            .DialAsync(new NetworkStream(relay, ownsSocket: true), node.Name, token);
    }

    private string AddressOf(SystemdHost node) =>
        $"{lab.Topology.Network(Topology.LabTopology.Service).AddressOf(node.Spec)}:{Port}";

    private string PathOf(string name) => Path.Combine(Host.Home, name);
}
