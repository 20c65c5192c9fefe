using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Consensus.Transport;
using Microkernel.Kernel.State;
using Microkernel.Security.Identities;
using Microkernel.Security.Sealing;
using Microkernel.Security.Tls;

namespace Microkernel.Core.Hosting;

/// <summary>
/// Loads what is needed before anything else starts: this node's certificate, the trusted authorities, and the data
/// keys.
/// </summary>
internal sealed partial class CoreSecurity : IDisposable
{
    private readonly TlsMetrics _metrics = new();
    private MemberDirectory? _members;

    private CoreSecurity(CoreOptions options, ILogger<CoreSecurity> logger)
    {
        Keys = new DataKeyRing(DataKeyFile.Read(options.Pki.DataKeys));
        if (options.Insecure)
        {
            LogInsecure(logger);
        }
        else
        {
            Tls = new TlsOptionsFactory(
                TlsIdentity.Load(options.TlsFiles), options.Cluster, _metrics,
                (incoming, refusal, subject) => LogRefused(
                    logger, incoming ? "incoming" : "outgoing", refusal, subject));
            CheckOwn(options, Tls.Identity);
        }
        Dialer = new PeerDialer(Tls, TimeProvider.System);
    }

    /// <summary>How connections are made secure; null where the cluster is insecure.</summary>
    public TlsOptionsFactory? Tls { get; }

    public DataKeyRing Keys { get; }

    public PeerDialer Dialer { get; }

    public IncomingConnections Incoming { get; } = new();

    /// <summary>Reads keys and certificates.</summary>
    /// <exception cref="CoreOptionsException">They cannot be used; the message says what to do.</exception>
    public static CoreSecurity Load(CoreOptions options, ILoggerFactory loggers)
    {
        try
        {
            return new CoreSecurity(options, loggers.CreateLogger<CoreSecurity>());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CoreOptionsException(
                $"{e.Message}\n  next: 'mkctl init' on the first node, 'mkctl join TOKEN' on each further one, or tls-cert, "
                    +
                "tls-key and tls-ca for certificates of your own PKI");
        }
    }

    /// <summary>Settings of Raft's transport: a member speaks only for itself.</summary>
    /// <param name="election">The silence that Raft bears; the transport turns to another address before that.</param>
    /// <param name="threadStarted">Raises the threads that carry its messages.</param>
    public GrpcRaftTransportOptions RaftTransport(TimeSpan election, Action threadStarted)
    {
        bool IsMember(ulong id, string name) => _members?.Find(id) is not { } member || member.Name == name;
        var transport = new GrpcRaftTransportOptions
        {
            Scheme = Dialer.Scheme,
            ConfigureHandler = Dialer.Configure,
            Admit = Tls is null ? null : (context, from) => IsMember(from, Caller.Of(context).Name),
            LinkSecurity = Tls is null ? null : new RaftLinkSecurity(Tls, IsMember),
            ThreadStarted = threadStarted,
        };
        if (transport.SilenceTimeout < election / 2)
        {
            transport.SilenceTimeout = election / 2;
        }

        return transport;
    }

    /// <summary>From now on members are known by name.</summary>
    public void Know(MemberDirectory members) => _members = members;

    public void Dispose() => _metrics.Dispose();

    private static void CheckOwn(CoreOptions options, TlsIdentity identity)
    {
        var own = PeerIdentity.Of(identity.Certificate!);
        if (own is null || own.Role != Role.Node || own.Cluster != options.Cluster || own.Name != options.Node)
        {
            throw new CoreOptionsException(
                $"{options.TlsFiles.Certificate} is for '{identity.Certificate!.Subject}': expected " +
                $"O={options.Cluster}, OU=node, CN={options.Node}");
        }
    }

    [LoggerMessage(1, LogLevel.Warning,
        "insecure: connections are not encrypted, and anyone who can reach the port has full access",
        EventName = "Insecure")]
    private static partial void LogInsecure(ILogger logger);

    [LoggerMessage(2, LogLevel.Warning, "Refused an {Direction} connection: {Reason} (subject '{Subject}')",
        EventName = "HandshakeRefused")]
    private static partial void LogRefused(ILogger logger, string direction, TlsRefusal reason, string subject);
}
