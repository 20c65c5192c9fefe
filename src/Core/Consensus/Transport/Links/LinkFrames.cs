using System.Buffers;
using System.Buffers.Binary;
using System.Net.Sockets;
using System.Security.Authentication;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Transport.Links;

/// <summary>The bytes of a link, as <see cref="LinkFrame"/> describes them.</summary>
internal static class LinkFrames
{
    /// <summary>The largest frame before the other end is admitted, and after.</summary>
    public const int HelloBytesMax = 4096, BytesMax = 1 << 30;

    /// <summary>Longer than HTTP/2's preface, so that a server that knows no links refuses it at once.</summary>
    public static ReadOnlySpan<byte> Preface => "MICROKERNEL RAFT LINK 1\r\n"u8;

    /// <summary>Tells whether an exception is one of those by which a link ends.</summary>
    public static bool IsBreak(Exception exception) => exception is IOException or SocketException or RpcException
        or TimeoutException or AuthenticationException or InvalidOperationException;

    public static LinkFrame Read(Stream stream, int bytesMax)
    {
        Span<byte> head = stackalloc byte[sizeof(uint)];
        stream.ReadExactly(head);
        var length = BinaryPrimitives.ReadUInt32BigEndian(head);
        if (length > bytesMax)
        {
            throw new IOException($"A frame of {length} bytes: expected at most {bytesMax}.");
        }

        var buffer = ArrayPool<byte>.Shared.Rent((int)length);
        stream.ReadExactly(buffer, 0, (int)length);
        var frame = LinkFrame.Parser.ParseFrom(buffer.AsSpan(0, (int)length));
        ArrayPool<byte>.Shared.Return(buffer);
        return frame;
    }

    /// <summary>Writes a frame of a known size by one call, which makes it one record of TLS and one packet.</summary>
    public static void Write(Stream stream, LinkFrame frame, int size)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(sizeof(uint) + size);
        BinaryPrimitives.WriteInt32BigEndian(buffer, size);
        frame.WriteTo(buffer.AsSpan(sizeof(uint), size));
        stream.Write(buffer, 0, sizeof(uint) + size);
        ArrayPool<byte>.Shared.Return(buffer);
    }
}
