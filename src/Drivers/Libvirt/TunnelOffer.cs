using System.Net;
using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Rpc;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Listens for the connections that an administrator's command has asked for.</summary>
internal static class TunnelOffer
{
    private const int FirstPort = 7420, Ports = 20;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>Starts to listen, and returns the command's answer.</summary>
    /// <param name="order">The command, with the caller's "fingerprint".</param>
    /// <param name="connections">How many the caller opens, one after the other.</param>
    /// <param name="serve">Uses them, after the command has ended.</param>
    public static ResourceResult Make(ResourceOperation order, int connections, Func<IReadOnlyList<Stream>, Task> serve)
    {
        var caller = order.Meta.GetValueOrDefault("fingerprint")
            ?? throw new AgentArgumentException("meta[\"fingerprint\"]", "must be given");
        var listener = Listen();
        var tunnel = new Tunnel();
        var address = new TunnelAddress(
            ((IPEndPoint)listener.LocalEndpoint).Port, tunnel.Fingerprint,
            [.. order.Nodes.SelectMany(node => node.Addresses)]);
        _ = ServeAsync(listener, tunnel, caller, connections, serve);
        return new(Outcome.Ok, ResourceState.Started, address.Reason) { Results = address.Results };
    }

    /// <summary>Joins a connection with a Unix socket of this host until either ends.</summary>
    public static async Task JoinAsync(Stream remote, string path, CancellationToken ended)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), ended);
        await using var local = new NetworkStream(socket);
        await Tunnel.JoinAsync(remote, local, ended);
    }

    private static TcpListener Listen()
    {
        foreach (var listener in Enumerable.Range(FirstPort, Ports).Select(TcpListener.Create))
        {
            try
            {
                listener.Start();
                return listener;
            }
            catch (SocketException)
            {
                listener.Dispose();
            }
        }

        throw new ResourceActionException($"none of the TCP ports {FirstPort} to {FirstPort + Ports - 1} is free");
    }

    private static async Task ServeAsync(
        TcpListener listener, Tunnel tunnel, string caller, int connections, Func<IReadOnlyList<Stream>, Task> serve)
    {
        var streams = new List<Stream>();
        try
        {
            while (streams.Count < connections)
            {
                using var limit = new CancellationTokenSource(Patience);
                streams.Add(await tunnel.AcceptAsync(listener, caller, limit.Token));
            }

            listener.Stop();
            await serve(streams);
        }
        catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
        {
            // The caller sees its connection fail, and reports that.
        }
        finally
        {
            streams.ForEach(stream => stream.Dispose());
            listener.Dispose();
            tunnel.Dispose();
        }
    }
}
