using System.Net.Sockets;

namespace Microkernel.Driver;

/// <summary>The connection to the core on which an idle driver waits until it is needed.</summary>
/// <param name="socketPath">The driver's own socket.</param>
/// <param name="hasWork">Whether something on the host depends on the driver; null when it is never idle.</param>
internal sealed class IdleLine(string socketPath, Func<bool>? hasWork)
{
    private readonly TaskCompletionSource<Socket> _connected = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the driver shall stop serving.</summary>
    public Task<Socket> Connected => _connected.Task;

    public bool IsAllowed => hasWork is not null;

    /// <exception cref="Grpc.Core.RpcException">The driver has work, or the core does not listen.</exception>
    public void Connect()
    {
        if (hasWork!())
        {
            throw DriverErrors.Precondition("something on this host depends on it");
        }

        var path = Path.ChangeExtension(socketPath, ".idle");
        var line = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            // Not asynchronously: that would leave a socket on which the shell cannot wait.
            line.Connect(new UnixDomainSocketEndPoint(path));
        }
        catch (SocketException e)
        {
            line.Dispose();
            throw DriverErrors.Unavailable($"{path}: {e.Message}");
        }
        if (!_connected.TrySetResult(line))
        {
            line.Dispose();
        }
    }
}
