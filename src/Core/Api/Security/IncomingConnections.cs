using System.Collections.Concurrent;
using Microkernel.Api.Audit;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;
using Microsoft.AspNetCore.Connections;

namespace Microkernel.Api.Security;

/// <summary>
/// Tracks the connections to this core: limits their number for each caller, and closes them when their certificate is
/// revoked or expires.
/// </summary>
internal sealed class IncomingConnections
{
    /// <summary>Strangers can only join, sign in or load the console: from one address so many at a time.</summary>
    // Limit: Connections without a certificate from one address.
    private const int StrangersPerAddressMax = 16;

    // Limit: Connections without a certificate from one of the `trusted-proxies`.
    private const int StrangersPerProxyMax = 128;

    // Limit: Connections without a certificate.
    private const int StrangersMax = 256;

    /// <summary>A node has a few for each of our addresses; a program has one, a badly written one a handful.</summary>
    // Limit: Connections with one certificate, or that carry streams for one token name.
    private const int PerCallerMax = 512;

    private readonly ConcurrentDictionary<string,
        (Caller Caller, PeerIdentity? Peer, ConnectionContext Connection)> _live = new();

    /// <summary>Who holds a stream by a token, by its connection.</summary>
    private readonly ConcurrentDictionary<string, Caller> _holders = new();

    /// <summary>How many there are.</summary>
    public int Count => _live.Count;

    /// <summary>Takes a connection up; answers why not where its caller has too many.</summary>
    public string? TryAdd(Caller caller, PeerIdentity? peer, ConnectionContext connection, bool isProxy)
    {
        var same = 0;
        var strangers = 0;
        foreach (var (id, (other, _, _)) in _live)
        {
            if (_holders.ContainsKey(id))
            {
                continue;
            }

            if (other.Role == Role.None)
            {
                strangers++;
            }

            if (IsSame(other, caller))
            {
                same++;
            }
        }
        var sameMax = isProxy ? StrangersPerProxyMax : StrangersPerAddressMax;
        if (caller.Role == Role.None && (same >= sameMax || strangers >= StrangersMax))
        {
            return "strangers";
        }

        // Local administrators, and everybody in an insecure cluster, have no certificate that would tell them apart.
        if (caller.Serial.Length > 0 && same >= PerCallerMax)
        {
            return "caller";
        }

        _live[connection.ConnectionId] = (caller, peer, connection);
        return null;
    }

    /// <summary>
    /// Counts a stranger's connection for the holder of a token, or with null as a stranger's again. Over HTTP/1.1 each
    /// stream of each page is a connection, and all come from the address of one proxy.
    /// </summary>
    public void CountFor(string connection, Caller? holder)
    {
        if (holder is null)
        {
            _holders.TryRemove(connection, out _);
        }
        else if (_holders.Values.Count(other => IsSame(other, holder)) < PerCallerMax)
        {
            _holders[connection] = holder;
        }
    }

    public void Remove(ConnectionContext connection) => _live.TryRemove(connection.ConnectionId, out _);

    /// <summary>Ends the connections whose certificate is no longer good; answers how many.</summary>
    public int EndDistrusted(IReadOnlySet<string> revoked, TlsIdentity identity, DateTimeOffset now)
    {
        var ended = 0;
        foreach (var (_, peer, connection) in _live.Values)
        {
            if (peer is null || !revoked.Contains(peer.Serial) && !identity.HasExpired(peer, now))
            {
                continue;
            }

            connection.Abort(new ConnectionAbortedException("the certificate is no longer valid"));
            ended++;
        }
        return ended;
    }

    private static bool IsSame(Caller one, Caller other) => one.Role == other.Role && one.Name == other.Name &&
        (one.Role != Role.None || one.Origin == other.Origin);
}
