using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>Where this node's drivers listen. Except for <see cref="Open"/>, its methods may block on files.</summary>
internal interface IDriverSockets
{
    /// <summary>A socket may have come or gone. Raised on any thread.</summary>
    event Action? Changed;

    /// <summary>Folder of the sockets, each <c>FOLDER/name/instance.sock</c>.</summary>
    string Folder { get; }

    /// <summary>Reads the folder.</summary>
    DriverListing Scan();

    /// <summary>Records that a driver is installed, for later cores of this boot.</summary>
    void Remember(string driver, IEnumerable<string> agentClasses);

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

    /// <summary>Listens beside a driver's socket, before the driver is asked to become idle.</summary>
    IIdleLine ListenForIdle(string path);
}

/// <summary>What the drivers' folder holds.</summary>
/// <param name="Sockets">The paths of the sockets.</param>
/// <param name="AgentClasses">Those of the drivers that a core has met in this boot, and that are not removed.</param>
/// <param name="Removed">The drivers that a package or an operator has marked as removed on purpose.</param>
internal sealed record DriverListing(HashSet<string> Sockets, HashSet<string> AgentClasses, HashSet<string> Removed);

/// <summary>The connection on which an idle driver waits. Disposing of it starts the driver again.</summary>
internal interface IIdleLine : IDisposable
{
    /// <summary>Stops listening, and returns whether the driver has connected.</summary>
    bool TryAccept();

    /// <summary>Completes when the waiting process has ended.</summary>
    Task WaitForExitAsync(CancellationToken ct);
}

/// <summary>A channel to a driver.</summary>
/// <param name="Invoker">Calls it.</param>
/// <param name="Channel">Closes it.</param>
internal readonly record struct DriverChannel(CallInvoker Invoker, IDisposable Channel);
