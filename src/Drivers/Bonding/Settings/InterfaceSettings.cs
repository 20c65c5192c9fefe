using System.Net;

namespace Microkernel.Drivers.Bonding.Settings;

/// <summary>How a bond, a bridge or a VLAN is declared on this node.</summary>
internal sealed record InterfaceSettings
{
    /// <summary>Gets the name of the resource.</summary>
    public required string Resource { get; init; }

    /// <summary>Gets what it is.</summary>
    public required InterfaceKind Kind { get; init; }

    /// <summary>Gets the name of the interface.</summary>
    public required string Device { get; init; }

    /// <summary>Gets the number of a VLAN.</summary>
    public long VlanId { get; init; }

    /// <summary>Gets the interfaces in it; of a VLAN the one beneath it.</summary>
    public IReadOnlyList<string> Ports { get; init; } = [];

    /// <summary>Gets its options, in the order in which the kernel takes them.</summary>
    public IReadOnlyList<KernelOption> Options { get; init; } = [];

    /// <summary>Gets options of ports, by port.</summary>
    public IReadOnlyDictionary<string, KernelOption> PortOptions { get; init; } =
        new Dictionary<string, KernelOption>();

    /// <summary>Gets the VLANs of ports, by port; a port that is not there keeps those that it has.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<Vlan>> Vlans { get; init; } =
        new Dictionary<string, IReadOnlyList<Vlan>>();

    /// <summary>Gets the longest packet, in bytes; null leaves it.</summary>
    public long? Mtu { get; init; }

    /// <summary>Gets the hardware address; null leaves it.</summary>
    public string? Mac { get; init; }

    /// <summary>Gets its addresses; others that it has stay, as those of virtual IPs.</summary>
    public IReadOnlyList<IPNetworkAddress> Addresses { get; init; } = [];

    /// <summary>Gets the default gateway; null leaves the routes.</summary>
    public IPAddress? Gateway { get; init; }

    /// <summary>Gets whether a stop takes the interface away.</summary>
    public bool RemoveOnStop { get; init; }
}
