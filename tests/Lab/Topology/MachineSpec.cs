namespace Microkernel.EndToEnd.Topology;

/// <summary>Describes what a host has that is a virtual machine with a kernel of its own.</summary>
/// <param name="Disks">Empty disks besides the one that it boots from.</param>
public sealed record MachineSpec(params IReadOnlyList<DiskSpec> Disks)
{
    /// <summary>Gets whether Xen runs below its kernel, so that it can have guests of its own.</summary>
    public bool HasXen { get; init; }

    /// <summary>
    /// Gets whether it has the watchdog of Intel's 6300ESB, which resets it whatever its kernel does.
    /// </summary>
    public bool HasWatchdog { get; init; }

    /// <summary>Gets whether it has no disk, and boots by iPXE from a <see cref="Machines.BootServer"/>.</summary>
    public bool IsDiskless { get; init; }
}
