namespace Microkernel.EndToEnd.Topology;

/// <summary>Describes one host of the lab.</summary>
/// <param name="Name">Host name. At most 7 characters, as the ports of the switch are named after it.</param>
/// <param name="Number">Last octet of its address on each network. From 1 to 253.</param>
/// <param name="Networks">Names of the networks that it is plugged into.</param>
public sealed record HostSpec(string Name, int Number, IReadOnlyList<string> Networks)
{
    /// <summary>Gets what it is as a virtual machine; null for a host made of namespaces.</summary>
    public MachineSpec? Machine { get; init; }

    /// <summary>
    /// Gets whether it is a Debian of its own that systemd boots: a container, unless it has a <see cref="Machine"/>.
    /// </summary>
    public bool HasSystemd { get; init; }

    /// <summary>Gets whether it plays a device on a ring's network, such as a BMC, and so is no node.</summary>
    public bool IsDevice { get; init; }

    /// <summary>Gets the Debian packages that such a container has besides those of every one.</summary>
    public IReadOnlyList<string> Packages { get; init; } = [];

    /// <summary>Gets Debian's release in such a container.</summary>
    public string Suite { get; init; } = Machines.MachineImage.Suite;

    /// <summary>Returns the name of the switch port that a network cable of this host is plugged into.</summary>
    public string PortOn(string network) => $"{Name}-{network}";
}
