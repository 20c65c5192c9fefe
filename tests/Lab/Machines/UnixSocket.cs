using System.Net.Sockets;

namespace Microkernel.EndToEnd.Machines;

/// <summary>Connects to sockets that QEMU makes when it has started.</summary>
internal static class UnixSocket
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Connects, and waits for the socket where it is not there yet.</summary>
    /// <exception cref="TimeoutException">Nobody listens there.</exception>
    public static async Task<Socket> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(Patience);
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), deadline.Token);
                return socket;
            }
            catch (SocketException) when (!deadline.IsCancellationRequested)
            {
                socket.Dispose();
                await Task.Delay(10, cancellationToken);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                socket.Dispose();
                cancellationToken.ThrowIfCancellationRequested();
                throw new TimeoutException($"Nobody listens on '{path}' after {Patience}.", e);
            }
        }
    }
}
