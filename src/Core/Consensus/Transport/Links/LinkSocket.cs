using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Microkernel.Consensus.Transport.Links;

/// <summary>
/// A socket as a stream whose reads block and whose writes do not: what the kernel has no room for waits for
/// <see cref="Drain"/>. It makes no asynchronous call, after which the runtime's own thread would wake for each packet.
/// </summary>
internal sealed class LinkSocket : Stream
{
    private const int KeepAliveSeconds = 5, KeepAliveProbes = 3;

    private readonly Socket _socket;
    private readonly Lock _lock = new();
    private readonly Queue<byte[]> _unsent = new();
    private int _sentOfFirst;
    private (long Began, TimeSpan Length)? _limit;

    public LinkSocket(Socket socket)
    {
        _socket = socket;
        socket.Blocking = false;
        socket.NoDelay = true;

        // Ends a link that nobody uses, to a host that is gone.
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, KeepAliveSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, KeepAliveProbes);
    }

    /// <summary>Something was written that the kernel has not taken.</summary>
    public bool HasUnsent
    {
        get
        {
            lock (_lock)
            {
                return _unsent.Count > 0;
            }
        }
    }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Connects to the first address of a host that accepts.</summary>
    /// <exception cref="SocketException">None does within the timeout, which each has for itself.</exception>
    public static LinkSocket Connect(string host, int port, TimeSpan timeout)
    {
        var error = SocketError.HostNotFound;
        foreach (var address in IPAddress.TryParse(host, out var literal) ? [literal] : Dns.GetHostAddresses(host))
        {
            var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { Blocking = false };
            error = Connect(socket, new IPEndPoint(address, port), timeout);
            if (error == SocketError.Success)
            {
                return new LinkSocket(socket);
            }

            socket.Dispose();
        }

        throw new SocketException((int)error);
    }

    /// <summary>Lets all waits from now on last so long together; null for no limit.</summary>
    public void Limit(TimeSpan? length) => _limit = length is { } some ? (Stopwatch.GetTimestamp(), some) : null;

    /// <summary>Waits until the kernel has taken all that was written.</summary>
    public void Drain()
    {
        while (!TrySendUnsent())
        {
            Await(SelectMode.SelectWrite);
        }
    }

    /// <summary>Ends both directions, and with that all waits.</summary>
    public void Shutdown()
    {
        try
        {
            _socket.Shutdown(SocketShutdown.Both);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // It has ended already.
        }
    }

    public override int Read(Span<byte> buffer)
    {
        // During the handshake there is no other thread to do that.
        if (_limit is not null)
        {
            Drain();
        }

        while (true)
        {
            Await(SelectMode.SelectRead);
            var read = _socket.Receive(buffer, SocketFlags.None, out var error);
            if (error != SocketError.WouldBlock)
            {
                return error == SocketError.Success ? read : throw new SocketException((int)error);
            }
        }
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        lock (_lock)
        {
            var rest = _unsent.Count == 0 ? buffer[Send(buffer)..] : buffer;
            if (!rest.IsEmpty)
            {
                _unsent.Enqueue(rest.ToArray());
            }
        }
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _socket.Dispose();
        base.Dispose(disposing);
    }

    private static SocketError Connect(Socket socket, IPEndPoint to, TimeSpan timeout)
    {
        try
        {
            socket.Connect(to);
            return SocketError.Success;
        }
        catch (SocketException exception) when (exception.SocketErrorCode != SocketError.WouldBlock)
        {
            return exception.SocketErrorCode;
        }
        catch (SocketException)
        {
            List<Socket> connected = [socket], failed = [socket];
            Socket.Select(null, connected, failed, timeout);
            return connected.Count + failed.Count == 0
                ? SocketError.TimedOut
                : (SocketError)(int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
        }
    }

    private void Await(SelectMode mode)
    {
        if (_limit is not var (began, length))
        {
            _socket.Poll(Timeout.Infinite, mode);
            return;
        }

        // A broken connection ends the wait early, and the call that follows says why.
        var left = length - Stopwatch.GetElapsedTime(began);
        if (!_socket.Poll(left > TimeSpan.Zero ? left : TimeSpan.Zero, mode) && left <= TimeSpan.Zero)
        {
            throw new TimeoutException($"No answer within {length.TotalMilliseconds} ms.");
        }
    }

    private bool TrySendUnsent()
    {
        lock (_lock)
        {
            while (_unsent.TryPeek(out var first))
            {
                _sentOfFirst += Send(first.AsSpan(_sentOfFirst));
                if (_sentOfFirst < first.Length)
                {
                    return false;
                }

                _unsent.Dequeue();
                _sentOfFirst = 0;
            }

            return true;
        }
    }

    private int Send(ReadOnlySpan<byte> bytes)
    {
        var sent = _socket.Send(bytes, SocketFlags.None, out var error);
        return error is SocketError.Success or SocketError.WouldBlock ? sent : throw new SocketException((int)error);
    }
}
