using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>
/// Carries a Xen guest's memory outside libvirt's own connection, in which it can deadlock the destination (ADR 0057).
/// Both libvirts use the same loopback address, and the drivers join the two through a tunnel.
/// </summary>
internal sealed record MemoryChannel(IPAddress Address, Stream Tunnel)
{
    /// <summary>The argument with which the source proposes an address, and the word that accepts it.</summary>
    public const string Name = "memory";

    /// <summary>Only root can listen on it, so no other user can get the guest's memory.</summary>
    private const int Port = 642;

    private const int BufferBytes = 256 << 10;

    /// <summary>libvirt refuses an IPv4 address on a host that has none, and cannot pass on one of IPv6.</summary>
    public static bool IsUsable => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(link => link.GetIPProperties().UnicastAddresses)
        .Any(own => own.Address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(own.Address));

    /// <summary>For "virsh migrate --migrateuri".</summary>
    public string Uri => $"tcp://{Address}:{Port}";

    /// <summary>Each migration has an address of its own, so that the port is free on both hosts.</summary>
    public static IPAddress NewAddress() => new([127, .. RandomNumberGenerator.GetBytes(2), 2]);

    /// <summary>Returns the address that the source has proposed; null if none, or this host cannot use it.</summary>
    /// <exception cref="AgentArgumentException">It is no loopback address.</exception>
    public static IPAddress? Accept(IReadOnlyDictionary<string, string> arguments)
    {
        if (!arguments.TryGetValue(Name, out var text) || !IsUsable)
        {
            return null;
        }

        return IPAddress.TryParse(text, out var address) && IPAddress.IsLoopback(address)
            ? address
            : throw new AgentArgumentException($"meta[\"{Name}\"]", "must be a loopback address");
    }

    /// <summary>Listens before it returns. The tunnel stays open, since its end could discard the last bytes.</summary>
    public Task SendAsync(CancellationToken cut)
    {
        var listener = new TcpListener(Address, Port);
        try
        {
            listener.Start();
        }
        catch (SocketException e)
        {
            listener.Dispose();
            throw new ResourceActionException($"{Uri} is not free for the guest's memory: {e.Message}", e);
        }

        return CopyAsync();

        async Task CopyAsync()
        {
            using (listener)
            {
                await using var local = new NetworkStream(await listener.AcceptSocketAsync(cut), ownsSocket: true);
                listener.Stop();
                await local.CopyToAsync(Tunnel, BufferBytes, cut);
            }
        }
    }

    /// <summary>Passes the memory on to this host's libvirt, which listens by the time the first byte comes.</summary>
    public async Task ReceiveAsync(CancellationToken ended)
    {
        await using (Tunnel)
        {
            var first = new byte[1];
            await Tunnel.ReadExactlyAsync(first, ended);
            using var libvirt = new TcpClient(Address.AddressFamily);
            await libvirt.ConnectAsync(Address, Port, ended);
            await libvirt.GetStream().WriteAsync(first, ended);
            await Tunnel.CopyToAsync(libvirt.GetStream(), BufferBytes, ended);
        }
    }
}
