namespace Microkernel.Cli.Connection;

/// <summary>Why a server is passed over.</summary>
internal enum PassedOver
{
    /// <summary>There is no connection to it, or that broke.</summary>
    Unreachable,

    /// <summary>The user may not open its socket.</summary>
    Forbidden,

    /// <summary>It has the connection and does not answer: it is busy, or hangs.</summary>
    Silent,

    /// <summary>It answered that it takes no changes now.</summary>
    NoLeader,
}

/// <summary>A server has done nothing with a call, so another one may be asked.</summary>
internal sealed class PassedOverException(ServerAddress server, PassedOver why, string reason)
    : Exception($"{server.Text}: {reason}")
{
    /// <summary>Gets the server.</summary>
    public ServerAddress Server => server;

    /// <summary>Gets why it is passed over.</summary>
    public PassedOver Why => why;
}
