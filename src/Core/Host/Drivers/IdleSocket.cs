using System.Net.Sockets;
using Microkernel.Kernel.Drivers;

namespace Microkernel.Core.Drivers;

/// <summary>The Unix socket on which an idle driver's shell waits.</summary>
internal sealed class IdleSocket : IIdleLine
{
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private Socket? _line;

    public IdleSocket(string path)
    {
        try
        {
            File.Delete(path);
            _listener.Bind(new UnixDomainSocketEndPoint(path));
            _listener.Listen();
        }
        catch
        {
            _listener.Dispose();
            throw;
        }
    }

    public bool TryAccept()
    {
        using (_listener)
        {
            _line = _listener.Poll(TimeSpan.Zero, SelectMode.SelectRead) ? _listener.Accept() : null;
            return _line is not null;
        }
    }

    public async Task WaitForExitAsync(CancellationToken ct) => await _line!.ReceiveAsync(new byte[1], ct);

    public void Dispose()
    {
        _listener.Dispose();
        using (_line)
        {
            // Without this, disposing of it during a read would reset the connection.
            _line?.Shutdown(SocketShutdown.Both);
        }
    }
}
