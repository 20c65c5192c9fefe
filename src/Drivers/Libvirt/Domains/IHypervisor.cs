namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>What a migration needs of this host's libvirt and QEMU.</summary>
internal interface IHypervisor
{
    /// <summary>Path of libvirt's socket.</summary>
    string Socket { get; }

    /// <summary>Runs virsh, and returns its output.</summary>
    /// <exception cref="Driver.ResourceActionException">libvirt refuses, or is down.</exception>
    Task<string> VirshAsync(CancellationToken deadline, params IReadOnlyList<string> arguments);

    /// <summary>Returns whether the process exists, paused or not.</summary>
    bool Has(GuestProcess process);

    /// <inheritdoc cref="GuestProcess.PowerOffAsync"/>
    Task PowerOffAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline);
}
