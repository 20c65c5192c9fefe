using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Site;

/// <summary>Writes what a host is told when it boots: its neighbours' names, and its own addresses.</summary>
public static class HostFiles
{
    /// <summary>Writes <c>hosts</c> and <c>network</c> into the host's folder, and returns that folder.</summary>
    /// <param name="host">The host.</param>
    /// <param name="topology">The lab that it is in.</param>
    /// <param name="directory">The lab's directory.</param>
    public static string Write(HostSpec host, LabTopology topology, string directory)
    {
        var home = Directory.CreateDirectory(Path.Combine(directory, "hosts", host.Name)).FullName;
        File.WriteAllLines(Path.Combine(home, "hosts"), Names(topology));
        File.WriteAllLines(Path.Combine(home, "network"), Network(host, topology));
        return home;
    }

    private static IEnumerable<string> Names(LabTopology topology) =>
        topology.Hosts.Where(h => h.Networks.Count > 0)
            .Select(h => $"{topology.Network(h.Networks[^1]).AddressOf(h)} {h.Name}")
            .Prepend("127.0.0.1 localhost");

    // A diskless machine has its addresses by DHCP.
    private static IEnumerable<string> Network(HostSpec host, LabTopology topology) =>
        (host.Machine is { IsDiskless: true } ? [] : host.Networks).Select(topology.Network)
            .SelectMany(n => (string[])
            [
                $"address add {n.AddressOf(host)}/24 brd + dev {n.Name}",
                $"link set {n.Name} up",
            ])
            .Prepend("link set lo up");
}
