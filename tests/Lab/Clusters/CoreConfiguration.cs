using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>Where the cores of a lab are found.</summary>
public static class CoreConfiguration
{
    /// <summary>Port of the core's API, and of its metrics.</summary>
    public const int ApiPort = 7400, MetricsPort = 7480;

    /// <summary>Host that votes and runs nothing.</summary>
    public const string Witness = "witness";

    /// <summary>Where drivers put their sockets.</summary>
    public const string DriverDirectory = "/run/microkernel/drivers";

    /// <summary>Where a node finds its keys and certificates, as hosts see it.</summary>
    public const string PkiDirectory = "/run/host/pki";

    /// <summary>Returns the names and addresses that a host is reached under.</summary>
    public static IEnumerable<string> HostsOf(HostSpec host, LabTopology topology) =>
        host.Networks.Select(n => topology.Network(n).AddressOf(host).ToString()!);
}
