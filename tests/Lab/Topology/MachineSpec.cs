namespace Microkernel.EndToEnd.Topology;

/// <summary>Describes what a host has that is a virtual machine with a kernel of its own.</summary>
/// <param name="Disks">Empty disks besides the one that it boots from.</param>
public sealed record MachineSpec(params IReadOnlyList<DiskSpec> Disks)
{
    /// <summary>Gets whether Xen runs below its kernel, so that it can have guests of its own.</summary>
    public bool HasXen { get; init; }

    /// <summary>
    /// Gets its watchdog, by the kernel's module: <c>i6300esb</c>, <c>iTCO_wdt</c>, <c>ipmi_watchdog</c> or
    /// <c>softdog</c>.
    /// </summary>
    public string? Watchdog { get; init; }

    /// <summary>Gets whether it has no disk, and boots by iPXE from a <see cref="Machines.BootServer"/>.</summary>
    public bool IsDiskless { get; init; }

    /// <summary>Gets whether systemd boots it from <see cref="Machines.StockImage"/>.</summary>
    public bool IsStock { get; init; }

    /// <summary>
    /// Gets whether systemd boots it under User-Mode Linux, which computes at the machine's speed even without KVM.
    /// </summary>
    public bool IsUserMode { get; init; }
}
