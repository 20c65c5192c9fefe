using System.Net;
using System.Net.Sockets;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Writes cloud-init's network configuration, in version 1, which all distributions take. Pure.</summary>
internal static class CloudInitNetwork
{
    private static readonly string[] Fields = ["address", "gateway", "dns", "vlan"];

    /// <summary>Returns it for the card with a MAC address; null if no parameter asks for one.</summary>
    /// <exception cref="AgentArgumentException">A parameter is malformed.</exception>
    public static string? ConfigOf(ParameterReader reader, string? card)
    {
        var whole = reader.Text("network-config");
        if (Fields.FirstOrDefault(name => reader.Text(name) is not null) is not { } given)
        {
            return whole;
        }

        if (whole is not null || card is null)
        {
            throw reader.Wrong(given, whole is null ? "none without a bridge" : "none together with network-config");
        }

        var physical = $"type: physical, name: eth0, mac_address: \"{card.ToLowerInvariant()}\"";
        var subnets = $"subnets: [{{ {SubnetOf(reader)} }}]";
        string[] items = reader.Number("vlan", 1, 4094) is { } vlan
            ? [physical, $"type: vlan, name: eth0.{vlan}, vlan_link: eth0, vlan_id: {vlan}, {subnets}"]
            : [$"{physical}, {subnets}"];
        return $"version: 1\nconfig:\n{string.Concat(items.Select(item => $"  - {{ {item} }}\n"))}";
    }

    private static string SubnetOf(ParameterReader reader)
    {
        var servers = reader.List("dns")
            .Select(server => $"\"{Parse(server) ?? throw reader.Wrong("dns", "IP addresses")}\"").ToList();
        var dns = servers.Count == 0 ? "" : $", dns_nameservers: [{string.Join(", ", servers)}]";
        if (reader.Text("address") is not { } text)
        {
            return reader.Text("gateway") is null
                ? $"type: dhcp{dns}"
                : throw reader.Wrong("gateway", "none without an address");
        }

        if (text.Split('/') is not [var host, var prefix] || Parse(host) is not { } address
            || !byte.TryParse(prefix, out var length) || length == 0 || length > 8 * address.GetAddressBytes().Length)
        {
            throw reader.Wrong("address", "an address with its prefix length, such as 10.1.4.20/24");
        }

        var type = address.AddressFamily == AddressFamily.InterNetwork ? "static" : "static6";
        var gateway = reader.Text("gateway") switch
        {
            null => "",
            var given when Parse(given)?.AddressFamily == address.AddressFamily => $", gateway: \"{Parse(given)}\"",
            _ => throw reader.Wrong("gateway", "an IP address of the same family as the guest's"),
        };
        return $"type: {type}, address: \"{address}/{length}\"{gateway}{dns}";
    }

    /// <summary>IPAddress alone would take "10.1.4" for 10.1.0.4.</summary>
    private static IPAddress? Parse(string text) =>
        IPAddress.TryParse(text, out var address) && (text.Contains(':') || $"{address}" == text) ? address : null;
}
