using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Microkernel.Consensus.Transport.Links;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace Microkernel.StoreServer;

/// <summary>Listens in Kestrel's place: links go to the member, all other connections on to Kestrel.</summary>
internal sealed class LinkListener : IConnectionListener, IMemoryPoolFeature
{
    private const int Backlog = 512;

    /// <summary>TCP_DEFER_ACCEPT of tcp(7): a connection is accepted with its first bytes, or after a second.</summary>
    private const int DeferAccept = 9;

    private readonly Socket _socket;
    private readonly LinkTable _links;
    private readonly SocketConnectionContextFactory _connections;

    public LinkListener(EndPoint endPoint, LinkTable links, IMemoryPoolFactory<byte> pools, ILogger logger)
    {
        try
        {
            _socket = SocketTransportOptions.CreateDefaultBoundListenSocket(endPoint);
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            throw new AddressInUseException(exception.Message, exception);
        }

        _socket.SetRawSocketOption((int)SocketOptionLevel.Tcp, DeferAccept, BitConverter.GetBytes(1));
        _socket.Listen(Backlog);
        EndPoint = _socket.LocalEndPoint!;
        _links = links;
        MemoryPool = pools.Create();

        // No inline scheduling: it would send each frame by itself, a hundred packets for a hundred watches.
        _connections = new SocketConnectionContextFactory(new SocketConnectionFactoryOptions(), logger);
    }

    public EndPoint EndPoint { get; }

    /// <summary>
    /// Kestrel's own. With the default, an answer whose caller has gone gets empty buffers, and protobuf asks for the
    /// next one for ever.
    /// </summary>
    public MemoryPool<byte> MemoryPool { get; }

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
    {
        while (true)
        {
            Socket? accepted = null;
            try
            {
                accepted = await _socket.AcceptAsync(cancellationToken);
                accepted.NoDelay = true;
                if (!_links.TryAccept(accepted))
                {
                    var connection = _connections.Create(accepted);
                    connection.Features.Set<IMemoryPoolFeature>(this);
                    return connection;
                }
            }
            catch (Exception exception) when (exception is ObjectDisposedException
                or SocketException { SocketErrorCode: SocketError.OperationAborted })
            {
                return null;
            }
            catch (SocketException)
            {
                // The caller has gone already.
                accepted?.Dispose();
            }
        }
    }

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        _socket.Dispose();
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        _socket.Dispose();
        _connections.Dispose();
        MemoryPool.Dispose();
        return ValueTask.CompletedTask;
    }
}
