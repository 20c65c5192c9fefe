using System.Buffers.Binary;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The messages of two drivers: the cloud-init disk, a refusal or nothing, and at last the handover.</summary>
internal static class Frames
{
    /// <summary>The source's process has ended, and the guest was running or paused before the migration.</summary>
    public const byte HandedOverRunning = 1, HandedOverPaused = 2;

    private const int BytesMax = 8 << 20;

    public static async Task WriteAsync(Stream stream, byte[] content, CancellationToken deadline)
    {
        var frame = new byte[sizeof(uint) + content.Length];
        BinaryPrimitives.WriteInt32BigEndian(frame, content.Length);
        content.CopyTo(frame, sizeof(uint));
        await stream.WriteAsync(frame, deadline);
    }

    public static async Task<byte[]> ReadAsync(Stream stream, CancellationToken deadline)
    {
        var head = new byte[sizeof(uint)];
        await stream.ReadExactlyAsync(head, deadline);
        var length = BinaryPrimitives.ReadUInt32BigEndian(head);
        var content = length <= BytesMax ? new byte[length] : throw new IOException($"a message has {length} bytes");
        await stream.ReadExactlyAsync(content, deadline);
        return content;
    }
}
