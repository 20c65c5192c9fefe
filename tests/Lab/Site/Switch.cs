using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Site;

/// <summary>The lab's networks: a bridge each, with a port for every host that is plugged in.</summary>
/// <remarks>Lives in the network namespace of the site, so that it goes when the site goes.</remarks>
public static class Switch
{
    /// <summary>Creates the bridges and the table that <see cref="Networks.LinkFaults"/> fills.</summary>
    public static async Task BuildAsync(LabTopology topology, CancellationToken cancellationToken)
    {
        await File.WriteAllTextAsync("/proc/sys/net/ipv6/conf/all/disable_ipv6", "1", cancellationToken);
        await File.WriteAllTextAsync("/proc/sys/net/ipv6/conf/default/disable_ipv6", "1", cancellationToken);
        await IpAsync(["link set lo up", .. topology.Networks.SelectMany(Bridge)], cancellationToken);
        (await Command.RunAsync(["nft", "-f", "-"], Networks.LinkFaults.EmptyTable, null, cancellationToken))
            .EnsureSuccess();
    }

    /// <summary>Plugs a host into its networks; its interfaces are named after them.</summary>
    /// <param name="host">The host.</param>
    /// <param name="processId">A process in the network namespace of the host.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static Task PlugInAsync(HostSpec host, int processId, CancellationToken cancellationToken) =>
        IpAsync([.. host.Networks.SelectMany(n => Cable(host, n, processId))], cancellationToken);

    /// <summary>Makes the ports that a virtual machine plugs its cards into; they stay when it is off.</summary>
    public static Task PlugInMachineAsync(HostSpec host, CancellationToken cancellationToken)
    {
        var present = PortsOf(host).ToHashSet();
        return IpAsync(
            [.. host.Networks.Where(n => !present.Contains(host.PortOn(n))).SelectMany(n => Tap(host, n))],
            cancellationToken);
    }

    /// <summary>
    /// The command that takes a host's ports off their bridges. It comes before a power cut, or the kernel would close
    /// the connections of the killed processes, which a real host cannot. It fails for a host that is off.
    /// </summary>
    public static (string[] Line, string Input) Silence(HostSpec host) => (
        ["ip", "-batch", "-"], string.Concat(host.Networks.Select(n => $"link set {host.PortOn(n)} nomaster\n")));

    /// <summary>Removes the ports of a host, so that nothing of it answers any more.</summary>
    /// <remarks>The kernel does so itself a moment after the last process of the host is gone.</remarks>
    public static async Task UnplugAsync(HostSpec host, CancellationToken cancellationToken)
    {
        foreach (var port in PortsOf(host))
        {
            await Command.RunAsync(["ip", "link", "delete", port], null, null, cancellationToken);
        }

        if (PortsOf(host).Any())
        {
            throw new InvalidOperationException($"The ports of '{host.Name}' cannot be removed.");
        }
    }

    // Without an address of its own a bridge takes one of its ports', and another one when a host boots: what hosts
    // then send to the lab is lost until they ask for its address again.
    private static IEnumerable<string> Bridge(NetworkSpec network) =>
    [
        $"link add {network.Name} address 02:00:00:00:00:fe type bridge forward_delay 0 mcast_snooping 0",
        $"address add {network.LabAddress}/24 dev {network.Name}",
        $"link set {network.Name} up",
    ];

    // A host keeps its network card when it boots: with a new address the others would look for the old one for a
    // minute.
    private static IEnumerable<string> Cable(HostSpec host, string network, int processId) =>
    [
        $"link add {host.PortOn(network)} type veth peer name {network} address 02:00:00:00:00:{host.Number:x2} netns {processId}",
        $"link set {host.PortOn(network)} master {network} up",
    ];

    private static IEnumerable<string> Tap(HostSpec host, string network) =>
    [
        $"tuntap add dev {host.PortOn(network)} mode tap",
        $"link set {host.PortOn(network)} master {network} up",
    ];

    private static IEnumerable<string> PortsOf(HostSpec host)
    {
        var present = File.ReadLines("/proc/self/net/dev").Select(line => line.Split(':')[0].Trim()).ToHashSet();
        return host.Networks.Select(host.PortOn).Where(present.Contains);
    }

    internal static async Task IpAsync(IReadOnlyList<string> commands, CancellationToken cancellationToken) =>
        (await Command.RunAsync(["ip", "-batch", "-"], string.Join('\n', commands) + '\n', null, cancellationToken))
            .EnsureSuccess();
}
