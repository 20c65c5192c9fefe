using Grpc.Core;
using Microkernel.Consensus.Transport.Links;

namespace Microkernel.Consensus.Transport;

/// <summary>Settings of a <see cref="GrpcRaftTransport"/>.</summary>
public sealed class GrpcRaftTransportOptions
{
    /// <summary>The scheme of the members' addresses: <c>http</c> or <c>https</c>. Default: <c>http</c>.</summary>
    public string Scheme { get; set; } = "http";

    /// <summary>Changes the HTTP handler of each connection, for instance to set its TLS options.</summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; set; }

    /// <summary>
    /// Says whether a caller may speak for a member; asked once a stream. Default: who says the right name of the
    /// cluster.
    /// </summary>
    public Func<ServerCallContext, ulong, bool>? Admit { get; set; }

    /// <summary>What the three settings above are to gRPC, for links. Default: none, which trusts anybody.</summary>
    public ILinkSecurity? LinkSecurity { get; set; }

    /// <summary>Called on each thread of a link, so that the host may put it before others. Default: none.</summary>
    public Action? ThreadStarted { get; set; }

    /// <summary>How long a host may take to answer before the next address is tried. Default: 500 ms.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long messages may stay unanswered before the next address is tried; should be well below the election
    /// timeout. Default: 250 ms.
    /// </summary>
    public TimeSpan SilenceTimeout { get; set; } = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// The longest pause between attempts when no address answers; the first is 20 ms. Default: 500 ms.
    /// </summary>
    public TimeSpan RetryIntervalMax { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// One of many learners dials a new voter, and hangs up on a former one, after one to three times this. Default:
    /// 5 s.
    /// </summary>
    public TimeSpan StandbyDelay { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Messages that wait for one member; more are dropped. Default: 4096.</summary>
    public int QueueLength { get; set; } = 4096;

    /// <summary>Bytes of snapshot data in one message. Default: 256 KiB.</summary>
    public int SnapshotChunkBytes { get; set; } = 256 * 1024;
}
