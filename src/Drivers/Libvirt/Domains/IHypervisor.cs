namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>What a migration needs of this host's libvirt and hypervisor.</summary>
internal interface IHypervisor
{
    /// <summary>Path of libvirt's socket.</summary>
    string Socket { get; }

    /// <summary>Returns the last arguments of "virsh migrate", for a destination behind a Unix socket.</summary>
    string[] MigrationThrough(string socket);

    /// <summary>Runs virsh, and returns its output.</summary>
    /// <exception cref="Driver.ResourceActionException">libvirt refuses, or is down.</exception>
    Task<string> VirshAsync(CancellationToken deadline, params IReadOnlyList<string> arguments);

    /// <summary>Returns whether the process exists, paused or not.</summary>
    Task<bool> HasAsync(GuestProcess process, CancellationToken deadline);

    /// <summary>Makes sure that the guest's memory is no longer being sent. The guest keeps running.</summary>
    Task CancelSendingAsync(GuestProcess process, CancellationToken deadline);

    /// <summary>Ends what has arrived of a guest, and does so without libvirt if that exceeds the patience.</summary>
    Task CancelReceivingAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline);
}
