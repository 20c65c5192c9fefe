using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>What a host's QEMU process of a guest is, after the last migration in which the host took part.</summary>
internal enum MigrationPhase
{
    /// <summary>It is the guest, which the migration may have paused. It has not run on the destination.</summary>
    Leaving,

    /// <summary>It is a copy that has never run, and must not: the guest may have continued on the source.</summary>
    Arriving,

    /// <summary>It is the guest, since the source's process has ended. It has yet to be resumed.</summary>
    Arrived,

    /// <summary>It is the guest, and the migration has no more say in it.</summary>
    Ended,
}

/// <summary>A host's part in a migration. It is recorded before the host changes anything.</summary>
internal sealed record MigrationRecord(GuestProcess Process, IReadOnlyList<string> Volumes, MigrationPhase Phase)
{
    public string Guest => Process.Name;
}
