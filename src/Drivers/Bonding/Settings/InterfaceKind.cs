namespace Microkernel.Drivers.Bonding.Settings;

/// <summary>What depends on other interfaces.</summary>
internal enum InterfaceKind
{
    /// <summary>Several links that act as one.</summary>
    Bond,

    /// <summary>A switch in the kernel.</summary>
    Bridge,

    /// <summary>One VLAN of another interface.</summary>
    Vlan,
}
