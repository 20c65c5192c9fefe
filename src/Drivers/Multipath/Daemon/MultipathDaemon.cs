using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Multipath.Daemon;

/// <summary>
/// Asks multipathd over its own socket, as "multipathd COMMAND" does: a length in 8 bytes, then the text with a NUL.
/// </summary>
/// <param name="address">Name of the socket; a first NUL makes it an abstract one (unix(7)).</param>
internal sealed class MultipathDaemon(string address = MultipathDaemon.DefaultAddress)
{
    /// <summary>Where multipathd listens.</summary>
    public const string DefaultAddress = "\0/org/kernel/linux/storage/multipathd";

    private const int LengthBytes = 8;

    /// <summary>Longest answer that is read: some 1 KiB a path, and a host has thousands at most.</summary>
    private const int AnswerBytesMax = 16 << 20;

    /// <summary>multipathd answers at once, but for when it reads its configuration again.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>Gives a command; one that multipathd refuses is an error.</summary>
    /// <exception cref="ResourceActionException">It refuses, hangs, or does not run.</exception>
    public async Task CommandAsync(string command, CancellationToken deadline)
    {
        var answer = (await AskAsync(command, deadline)).Trim();
        if (answer != "ok")
        {
            throw new ResourceActionException($"multipathd {command}: it answered \"{answer}\"");
        }
    }

    /// <summary>Asks a question and gives the answer.</summary>
    /// <exception cref="ResourceActionException">It hangs, does not run, or its answer is cut short.</exception>
    public async Task<string> AskAsync(string command, CancellationToken deadline)
    {
        while (true)
        {
            // multipathd says "timeout" after it has waited some seconds for its own lock. That is no fault of a map.
            var answer = await AskOnceAsync(command, deadline);
            if (answer.Trim() != "timeout")
            {
                return answer;
            }
        }
    }

    private async Task<string> AskOnceAsync(string command, CancellationToken deadline)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        limit.CancelAfter(Timeout);
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(address), limit.Token);
            await using var stream = new NetworkStream(socket);
            await stream.WriteAsync(Packet(command), limit.Token);
            return await ReadAsync(stream, command, limit.Token);
        }
        catch (SocketException e)
        {
            throw new ResourceActionException(
                Outcome.FailedHere, $"multipathd does not answer ({e.Message}): start it on this node");
        }
        catch (IOException e)
        {
            throw new ResourceActionException($"multipathd {command}: its answer is cut short: {e.Message}");
        }
        catch (OperationCanceledException) when (!deadline.IsCancellationRequested)
        {
            throw new ResourceActionException(
                $"multipathd {command}: no answer within {AgentDuration.Format(Timeout)}; it may hang at a disk");
        }
    }

    private static byte[] Packet(string command)
    {
        var packet = new byte[LengthBytes + Encoding.UTF8.GetByteCount(command) + 1];
        BinaryPrimitives.WriteInt64LittleEndian(packet, packet.Length - LengthBytes);
        Encoding.UTF8.GetBytes(command, packet.AsSpan(LengthBytes));
        return packet;
    }

    private static async Task<string> ReadAsync(Stream stream, string command, CancellationToken cancellationToken)
    {
        var header = new byte[LengthBytes];
        await stream.ReadExactlyAsync(header, cancellationToken);
        var length = BinaryPrimitives.ReadInt64LittleEndian(header);
        if (length is <= 0 or > AnswerBytesMax)
        {
            throw new ResourceActionException($"multipathd {command}: an answer of {length} bytes makes no sense");
        }

        var answer = new byte[length];
        await stream.ReadExactlyAsync(answer, cancellationToken);
        return Encoding.UTF8.GetString(answer).TrimEnd('\0');
    }
}
