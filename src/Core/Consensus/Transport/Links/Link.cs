using Grpc.Core;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Transport.Links;

/// <summary>One connection between two members, with messages both ways. One thread reads it; any may send.</summary>
/// <param name="socket">The connection.</param>
/// <param name="secured">TLS on it.</param>
/// <param name="host">The other end's name or address.</param>
/// <param name="transport">This end.</param>
internal sealed class Link(LinkSocket socket, SecuredLink secured, string host, GrpcRaftTransport transport)
    : IDisposable
{
    /// <summary>Of a link's threads.</summary>
    public const int StackBytes = 512 * 1024;

    private readonly BufferedStream _input = new(secured.Stream);
    private readonly LinkWriter _writer = new(socket, secured.Stream, transport.Options.ThreadStarted);
    private readonly LinkSilence _silence = new(transport.Options.SilenceTimeout, transport.Time);
    private volatile bool _isGivenUp;

    public string Host => host;

    /// <summary>What the other end said of itself; set by <see cref="ReadHello"/>.</summary>
    public Hello Peer { get; private set; } = new();

    /// <summary>Of several links between two processes both use the highest.</summary>
    public (ulong Number, ulong Dialler) Rank { get; set; }

    public bool IsSilent => _silence.IsSilent;

    /// <summary>It was ended or refused on purpose, which says nothing of the other's process.</summary>
    public bool IsGivenUp => _isGivenUp;

    public void Write(LinkFrame frame) => _writer.Write(frame);

    /// <summary>Sends a message; true when the link has just fallen silent.</summary>
    public bool Send(Message message)
    {
        var verdict = _silence.Sent();
        if (verdict == LinkSilence.Verdict.Dead || !secured.MaySpeakFor(Peer.From))
        {
            Close();
            return false;
        }

        Write(new LinkFrame { Message = message });
        if (verdict == LinkSilence.Verdict.Ping)
        {
            Write(new LinkFrame { Ping = true });
        }

        return verdict == LinkSilence.Verdict.Silent;
    }

    /// <summary>Reads the first frame, and admits its sender.</summary>
    /// <param name="expected">The member that was dialled; null where the other end has dialled.</param>
    /// <exception cref="RpcException">It is refused.</exception>
    public void ReadHello(ulong? expected)
    {
        var hello = Read(LinkFrames.HelloBytesMax, expected).Hello;
        transport.Admission.Admit(hello, from => from == (expected ?? from) && secured.MaySpeakFor(from));
        Peer = hello;
    }

    /// <summary>Reads the next frame, and hands its message to the member.</summary>
    /// <exception cref="RpcException">Its sender is refused.</exception>
    public void Receive()
    {
        var frame = Read(LinkFrames.BytesMax, Peer.From);
        var receiver = transport.Admission.Admit(Peer, secured.MaySpeakFor);
        transport.Admission.Hear(Peer);
        _silence.Heard();
        if (frame.Message is { } message)
        {
            PeerAdmission.CheckSender(message, Peer);
            receiver.Receive(message);
        }
        else if (frame.Ping)
        {
            Write(new LinkFrame());
        }
    }

    /// <summary>Tells the other end why it is not listened to.</summary>
    public void Refuse(Status status)
    {
        _isGivenUp = true;
        Write(new LinkFrame { Refusal = new LinkRefusal { Code = (int)status.StatusCode, Detail = status.Detail } });
    }

    /// <summary>Ends the link from any thread; the one that reads disposes of it.</summary>
    public void Close()
    {
        _isGivenUp = true;
        socket.Shutdown();
    }

    public void Dispose()
    {
        socket.Shutdown();
        _writer.Close();
        _input.Dispose();
    }

    private LinkFrame Read(int bytesMax, ulong? from)
    {
        var frame = LinkFrames.Read(_input, bytesMax);
        if (frame.Refusal is not { } refusal)
        {
            return frame;
        }

        if (refusal.Code == (int)StatusCode.FailedPrecondition && from is { } member)
        {
            transport.Receiver?.ReportRefused(member, refusal.Detail);
        }

        // Only a member that stops is as good as gone.
        _isGivenUp = refusal.Code != (int)StatusCode.Unavailable;
        throw new IOException(refusal.Detail);
    }
}
