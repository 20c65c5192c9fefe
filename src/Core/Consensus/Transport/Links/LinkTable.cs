using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Raft.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Consensus.Transport.Links;

/// <summary>Dials and accepts the links of one member, each on a thread that then reads it until it ends.</summary>
internal sealed partial class LinkTable(GrpcRaftTransport transport, ILogger logger)
{
    private readonly ConcurrentDictionary<ulong, MemberLinks> _members = new();
    private readonly Handshakes _handshakes = new();
    private volatile bool _isClosed;

    /// <summary>The handshake is work of the other process, which on a busy host waits for a processor.</summary>
    private TimeSpan HandshakeTimeout => PeerConnection.PatienceMax * transport.Options.ConnectTimeout;

    public MemberLinks Of(ulong member) => _members.GetOrAdd(member, _ => new MemberLinks());

    /// <summary>Makes a link.</summary>
    /// <param name="address">Where to: <c>host:port</c>.</param>
    /// <param name="hello">Who speaks to whom.</param>
    /// <param name="patience">How long the other process may take to show that it is there.</param>
    public Task DialAsync(string address, Hello hello, TimeSpan patience)
    {
        var made = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Start(() => Dial(address, hello, patience, made), exception => made.TrySetException(exception));
        return made.Task;
    }

    /// <summary>Takes over a connection that begins with a link's preface; false leaves it as it was.</summary>
    public bool TryAccept(Socket socket)
    {
        Span<byte> first = stackalloc byte[LinkFrames.Preface.Length];
        if (socket.Available < first.Length || socket.Receive(first, SocketFlags.Peek) < first.Length
            || !first.SequenceEqual(LinkFrames.Preface))
        {
            return false;
        }

        var from = ((IPEndPoint)socket.RemoteEndPoint!).Address;
        var host = (from.IsIPv4MappedToIPv6 ? from.MapToIPv4() : from).ToString();
        var accepted = new LinkSocket(socket);
        if (_handshakes.TryBegin(accepted, host))
        {
            Start(() => Accept(accepted, host), exception => LogNotAccepted(logger, host, exception.Message));
        }
        else
        {
            accepted.Dispose();
        }

        return true;
    }

    public void Close()
    {
        _isClosed = true;
        foreach (var links in _members.Values)
        {
            links.CloseAll();
        }
    }

    /// <summary>Returns the host of <c>host:port</c>.</summary>
    public static string HostOf(string address) => address[..Math.Max(0, address.LastIndexOf(':'))].Trim('[', ']');

    private static void Start(Action run, Action<Exception> failed)
    {
        new Thread(Run, Link.StackBytes) { Name = "raft-link", IsBackground = true }.Start();

        void Run()
        {
            try
            {
                run();
            }
#pragma warning disable CA1031 // Whatever another host sends, only its link may end.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                failed(exception);
            }
        }
    }

    private static bool ReadPreface(LinkSocket socket)
    {
        Span<byte> preface = stackalloc byte[LinkFrames.Preface.Length];
        try
        {
            socket.ReadExactly(preface);
            return preface.SequenceEqual(LinkFrames.Preface);
        }
        catch (Exception exception) when (exception is EndOfStreamException or SocketException)
        {
            return false;
        }
    }

    private static void Refusing(Link link, Action admit)
    {
        try
        {
            admit();
        }
        catch (RpcException exception)
        {
            link.Refuse(exception.Status);
            throw;
        }
    }

    private void Dial(string address, Hello hello, TimeSpan patience, TaskCompletionSource made)
    {
        var host = HostOf(address);
        var port = ushort.Parse(address.AsSpan(address.LastIndexOf(':') + 1), CultureInfo.InvariantCulture);
        using var socket = LinkSocket.Connect(host, port, transport.Options.ConnectTimeout);
        socket.Limit(patience);
        socket.Write(LinkFrames.Preface);
        if (!ReadPreface(socket))
        {
            throw new IOException("it accepts no link: its core is busy, or is older than 0.4.0");
        }

        socket.Limit(HandshakeTimeout);
        var secured = transport.Options.LinkSecurity?.Dial(socket, host) ?? new SecuredLink(socket, _ => true);
        hello.LinkNumber = Of(hello.To).NextNumber();
        using var link = new Link(socket, secured, host, transport) { Rank = (hello.LinkNumber, hello.From) };
        link.Write(new LinkFrame { Hello = hello });
        Refusing(link, () =>
        {
            link.ReadHello(expected: hello.To);
            transport.Admission.Open(link.Peer);
        });
        socket.Limit(null);
        Serve(link, made.SetResult);
    }

    private void Accept(LinkSocket socket, string host)
    {
        using (socket)
        {
            using var link = Greet(socket, host);
            Serve(link, null);
        }
    }

    private Link Greet(LinkSocket socket, string host)
    {
        Link? link = null;
        try
        {
            socket.Limit(HandshakeTimeout);
            _ = ReadPreface(socket);
            socket.Write(LinkFrames.Preface);
            var secured = transport.Options.LinkSecurity?.Accept(socket) ?? new SecuredLink(socket, _ => true);
            link = new Link(socket, secured, host, transport);
            Refusing(link, () =>
            {
                link.ReadHello(expected: null);
                var hello = transport.HelloTo(link.Peer.From);
                transport.Admission.Open(link.Peer);
                link.Write(new LinkFrame { Hello = hello });
            });
            link.Rank = (link.Peer.LinkNumber, link.Peer.From);
            socket.Limit(null);
            return link;
        }
        catch
        {
            link?.Dispose();
            throw;
        }
        finally
        {
            _handshakes.End(socket);
        }
    }

    private void Serve(Link link, Action? added)
    {
        var links = Of(link.Peer.From);
        try
        {
            links.Add(link);
            added?.Invoke();
            transport.Options.ThreadStarted?.Invoke();
            Refusing(link, () =>
            {
                while (!_isClosed)
                {
                    link.Receive();
                    links.Heard(link);
                }
            });
        }
        catch (Exception exception) when (LinkFrames.IsBreak(exception))
        {
            if (links.Current == link && !_isClosed && !links.IsUnneeded)
            {
                var reason = exception is RpcException refusal ? refusal.Status.Detail
                    : link.IsSilent ? "it does not respond"
                    : exception is EndOfStreamException ? "it was closed"
                    : exception.GetBaseException().Message;
                PeerConnection.LogLost(logger, link.Peer.From, link.Host, reason);
            }
        }
        finally
        {
            links.Remove(link);
            transport.LinkClosed(link.Peer, hasEnded: !link.IsGivenUp);
        }
    }

    [LoggerMessage(21, LogLevel.Debug, "A link from {Host} was not accepted: {Reason}", EventName = "LinkNotAccepted")]
    private static partial void LogNotAccepted(ILogger logger, string host, string reason);
}
