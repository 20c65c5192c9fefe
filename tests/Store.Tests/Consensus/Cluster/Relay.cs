using System.Net;
using System.Net.Sockets;

namespace Consensus.Tests.Cluster;

/// <summary>A network to one address, which can begin to swallow everything.</summary>
internal sealed class Relay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _ending = new();
    private volatile bool _isCut;

    public Relay(string to)
    {
        _listener.Start();
        _ = AcceptAsync(IPEndPoint.Parse(to), _ending.Token);
    }

    public string Address => _listener.LocalEndpoint.ToString()!;

    public void Cut() => _isCut = true;

    public void Dispose()
    {
        _ending.Cancel();
        _ending.Dispose();
        _listener.Dispose();
    }

    private async Task AcceptAsync(IPEndPoint to, CancellationToken ct)
    {
        while (true)
        {
            _ = ServeAsync(await _listener.AcceptSocketAsync(ct), to, ct);
        }
    }

    private async Task ServeAsync(Socket caller, IPEndPoint to, CancellationToken ct)
    {
        using (caller)
        {
            using var called = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await called.ConnectAsync(to, ct);
            await Task.WhenAny(CopyAsync(caller, called, ct), CopyAsync(called, caller, ct));
        }
    }

    private async Task CopyAsync(Socket from, Socket to, CancellationToken ct)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReceiveAsync(buffer, ct) is > 0 and var read)
        {
            if (!_isCut)
            {
                await to.SendAsync(buffer.AsMemory(0, read), ct);
            }
        }
    }
}
