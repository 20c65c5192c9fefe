namespace Microkernel.EndToEnd.Clusters;

/// <summary>How a <see cref="Cluster"/> differs from one with default settings.</summary>
public sealed record ClusterOptions
{
    /// <summary>Gets the name of the cluster.</summary>
    public string Name { get; init; } = "VMCluster";

    /// <summary>Gets where the cores keep its state.</summary>
    public ClusterStore Store { get; init; }

    /// <summary>Gets arguments of <c>mkctl set cluster</c>, which runs before the second node joins.</summary>
    public string Settings { get; init; } = "";

    /// <summary>Gets lines for the settings file of each core.</summary>
    public string CoreSettings { get; init; } = "";

    /// <summary>Gets how many nodes can serve. The others, and a host named "witness", are witnesses.</summary>
    public int ServersMax { get; init; } = int.MaxValue;

    /// <summary>Gets the host on which commands are typed. Default: "client" beside systemd, else a node.</summary>
    public string? Workstation { get; init; }

    /// <summary>Gets a command that runs each daemon on hosts without systemd.</summary>
    public IReadOnlyList<string> Launcher { get; init; } = [];

    /// <summary>Gets further drivers for virtual machines without systemd.</summary>
    public IReadOnlyList<string> KernelDrivers { get; init; } = [];

    /// <summary>Gets where such hosts have their settings and keys. Only root can give them an /etc.</summary>
    public string ConfigDirectory { get; init; } = "/run/host";

    /// <summary>Gets whether the cores of such hosts talk over the rings' networks only.</summary>
    public bool UsesRingsOnly { get; init; }
}
