using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Failures;
using Microkernel.Linux;

namespace Microkernel.Cli.Bootstrap;

/// <summary>Where this host is reached.</summary>
internal static class HostAddresses
{
    private const string Expected = "a comma-separated list of HOST:PORT, such as 10.0.0.1:7400,10.0.1.1:7400";

    /// <summary>A BMC's USB link gives each host the same address in it.</summary>
    private static readonly IPNetwork LinkLocal = IPNetwork.Parse("169.254.0.0/16");

    /// <summary>Returns what was asked for, or this host's IPv4 addresses with the default port.</summary>
    /// <exception cref="CommandFailure">An address is malformed, or there is none.</exception>
    public static IReadOnlyList<string> Of(string? wanted, string field = "--address")
    {
        if (wanted is null)
        {
            return Own() is { Count: > 0 } own
                ? own
                : throw new CommandFailure(
                    ExitCodes.Usage, "This host has no IPv4 address but 127.0.0.1: name an address with --address.");
        }

        string[] addresses = [.. wanted.Split(
            ',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(address => WithPort(address, field))];
        return addresses.Length > 0 ? addresses : throw CommandFailure.Usage(field, wanted, Expected);
    }

    /// <summary>Returns the host of <c>host:port</c>.</summary>
    public static string HostOf(string address) => address[..address.LastIndexOf(':')].Trim('[', ']');

    /// <summary>Returns every address that this host has now.</summary>
    public static IReadOnlyList<IPAddress> All() =>
        [.. IPGlobalProperties.GetIPGlobalProperties().GetUnicastAddresses().Select(unicast => unicast.Address)];

    private static string WithPort(string address, string field) => ServerAddress.Parse(address, field).EndPoint switch
    {
        IPEndPoint ip => ip.ToString(),
        DnsEndPoint dns => $"{dns.Host}:{dns.Port.ToString(CultureInfo.InvariantCulture)}",
        _ => throw CommandFailure.Usage(field, address, Expected),
    };

    private static IReadOnlyList<string> Own() =>
    [
        .. NetworkInterface.GetAllNetworkInterfaces()
            .Where(link => link.OperationalStatus == OperationalStatus.Up
                && link.NetworkInterfaceType != NetworkInterfaceType.Loopback
                && !new Cables().IsForGuestsOnly(link.Name))
            .SelectMany(link => link.GetIPProperties().UnicastAddresses
                .Where(unicast => unicast.Address.AddressFamily == AddressFamily.InterNetwork
                    && !LinkLocal.Contains(unicast.Address))
                // Pacemaker's addresses, which move, follow the host's own in the same network.
                .DistinctBy(unicast => new IPNetwork(unicast.Address, Corosync.Runs ? unicast.PrefixLength : 32)))
            .Select(unicast => new IPEndPoint(unicast.Address, ServerAddress.DefaultPort).ToString()).Distinct(),
    ];
}
