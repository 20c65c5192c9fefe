using System.Net.Sockets;
using System.Text;

namespace Microkernel.Driver;

/// <summary>What the kernel tells of its devices (kobject-uevents over netlink(7)), as it tells udev.</summary>
public static class KernelEvents
{
    private const int ProtocolKobjectEvents = 15;

    /// <summary>Largest event of the kernel: UEVENT_BUFFER_SIZE and the path before it.</summary>
    private const int EventBytesMax = 8192;

    /// <summary>
    /// Tells each event for as long as the process lives; nothing where the kernel does not let it listen.
    /// </summary>
    public static void Follow(Action<IReadOnlyDictionary<string, string>> take)
    {
        ArgumentNullException.ThrowIfNull(take);
        _ = FollowAsync(take);
    }

    /// <summary>Reads events until the token fires: the variables of each, as SUBSYSTEM, ACTION and DEVNAME.</summary>
    /// <remarks>
    /// When the kernel had to drop some, an event without variables says so: a subscriber then re-reads its state.
    /// </remarks>
    /// <exception cref="IOException">The kernel does not let this process listen.</exception>
    public static async IAsyncEnumerable<IReadOnlyDictionary<string, string>> ReadAsync(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var socket = Netlink.Listen(ProtocolKobjectEvents, groups: 1);
        var buffer = new byte[EventBytesMax];
        while (!cancellationToken.IsCancellationRequested)
        {
            var length = 0;
            try
            {
                length = await socket.ReceiveAsync(buffer, cancellationToken);
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
            {
                // Dropped: below, as an event without variables.
            }
            yield return Parse(buffer.AsSpan(0, length));
        }
    }

    /// <summary>Reads one event: "ACTION@PATH", then variables, each ended by a NUL.</summary>
    internal static IReadOnlyDictionary<string, string> Parse(ReadOnlySpan<byte> message)
    {
        var variables = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var text in Encoding.UTF8.GetString(message).Split('\0').Skip(1))
        {
            var sign = text.IndexOf('=', StringComparison.Ordinal);
            if (sign > 0)
            {
                variables[text[..sign]] = text[(sign + 1)..];
            }
        }
        return variables;
    }

    private static async Task FollowAsync(Action<IReadOnlyDictionary<string, string>> take)
    {
        try
        {
            await foreach (var variables in ReadAsync(CancellationToken.None))
            {
                take(variables);
            }
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            // The subscriber checks by itself now and then as well.
        }
    }
}
