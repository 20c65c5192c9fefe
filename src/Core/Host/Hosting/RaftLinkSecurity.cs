using Microkernel.Consensus.Transport.Links;
using Microkernel.Security.Tls;

namespace Microkernel.Core.Hosting;

/// <summary>TLS on Raft's links: both ends are nodes, and speak only while their certificates are trusted.</summary>
/// <param name="tls">Has the certificates.</param>
/// <param name="isMember">Says whether a member's id may be that of the node with a name.</param>
internal sealed class RaftLinkSecurity(TlsOptionsFactory tls, Func<ulong, string, bool> isMember) : ILinkSecurity
{
    public SecuredLink Dial(Stream connection, string host) => Secure(connection, host);

    public SecuredLink Accept(Stream connection) => Secure(connection, null);

    private SecuredLink Secure(Stream connection, string? host)
    {
        var (stream, peer) = tls.SecureBetweenNodes(connection, host);
        tls.RefuseSelf(stream);

        // A member keeps its name, so that is looked up once.
        ulong? named = null;
        return new SecuredLink(stream, id =>
            tls.Identity.StillTrusts(peer) && (named ??= isMember(id, peer.Name) ? id : null) == id);
    }
}
