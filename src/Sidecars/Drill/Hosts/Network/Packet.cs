using System.Net;
using System.Net.Sockets;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>An imagined packet, with the names that nftables has for its fields. Null is not known.</summary>
internal sealed record Packet(string Family, string Protocol, string State)
{
    /// <summary>Stands for the port that a client happens to get.</summary>
    public const int ClientPort = 49999;

    public IPAddress? From { get; init; }

    public IPAddress? To { get; init; }

    public int FromPort { get; init; } = ClientPort;

    public int ToPort { get; init; }

    public string? Card { get; init; }

    public Packet Reply =>
        this with { From = To, To = From, FromPort = ToPort, ToPort = FromPort, State = "established" };

    public static Packet Opening(SocketName server, IPAddress? client, string? card) =>
        new(server.Address.AddressFamily == AddressFamily.InterNetwork ? "ip" : "ip6", server.Protocol, "new")
        {
            From = client,
            To = server.Address,
            ToPort = server.Port,
            Card = server.IsLocal ? "lo" : card,
        };

    /// <summary>Whether a condition holds for it; null where that is not known.</summary>
    public bool? Meets(FirewallCondition condition)
    {
        if (condition.Header is not ("" or "th") && condition.Header != Family && condition.Header != Protocol)
        {
            return condition.Header == "ether" ? null : false;
        }

        var value = condition.Field switch
        {
            "saddr" => From?.ToString(),
            "daddr" or "daddr ip" => To?.ToString(),
            "sport" or "dport" when FromPort == 0 || ToPort == 0 => null,
            "sport" => $"{FromPort}",
            "dport" => $"{ToPort}",
            "l4proto" or "protocol" or "nexthdr" => Protocol,
            "nfproto" => Family == "ip" ? "ipv4" : "ipv6",
            "iif" or "iifname" or "oif" or "oifname" => Card,
            "state" => State,
            "status" => "",
            "flags" when State == "new" => "syn",
            "operation" => State == "new" ? "request" : "reply",
            _ => null,
        };
        return value is null ? null : condition.Values.Any(pattern => Fits(value, pattern)) != condition.IsNegated;
    }

    public static bool IsWithin(IPAddress address, IPAddress network, int bits) =>
        address.AddressFamily == network.AddressFamily
        && new IPNetwork(network, Math.Min(bits, 8 * network.GetAddressBytes().Length)).Contains(address);

    private static bool Fits(string value, string pattern)
    {
        if (pattern.Split('/') is [var start, var length] && IPAddress.TryParse(start, out var network))
        {
            return IPAddress.TryParse(value, out var address) && byte.TryParse(length, out var bits)
                && IsWithin(address, network, bits);
        }

        return pattern.Split("..") is [var low, var high]
            ? Number(low) <= Number(value) && Number(value) <= Number(high)
            : pattern.EndsWith('*') ? value.StartsWith(pattern[..^1], StringComparison.Ordinal)
            : value.Equals(pattern, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>A plain number parses as an address too.</summary>
    private static UInt128? Number(string text) => IPAddress.TryParse(text, out var address)
        ? address.GetAddressBytes().Aggregate(UInt128.Zero, (sum, next) => (sum << 8) + next)
        : null;
}
