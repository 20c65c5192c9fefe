using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>Where this node's drivers listen, and how they are reached.</summary>
internal interface IDriverSockets
{
    /// <summary>Folder of the sockets, each <c>FOLDER/name/instance.sock</c>.</summary>
    string Folder { get; }

    /// <summary>Yields the sockets there, first at once and then whenever something may have changed.</summary>
    IAsyncEnumerable<IReadOnlySet<string>> WatchAsync(CancellationToken ct);

    /// <summary>Whether a socket is there.</summary>
    bool Exists(string path);

    /// <summary>Removes a socket on which nobody listens.</summary>
    void Delete(string path);

    /// <summary>
    /// Opens a way to the driver at a socket; it dials at the first call, and again when it was lost.
    /// </summary>
    /// <param name="path">The socket.</param>
    /// <param name="served">Told the process that serves there, at each connection.</param>
    DriverChannel Open(string path, Action<int> served);
}

/// <summary>A channel to a driver.</summary>
/// <param name="Invoker">Calls it.</param>
/// <param name="Channel">Closes it.</param>
internal readonly record struct DriverChannel(CallInvoker Invoker, IDisposable Channel);
