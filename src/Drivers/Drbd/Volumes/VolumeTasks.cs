using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Work that brings a running volume closer to its declaration.</summary>
internal enum VolumeTask
{
    None,

    /// <summary>Forbids a second primary again: a returning peer with another setting would be refused.</summary>
    EndSharing,

    /// <summary>Makes a new copy, once the pool has a new disk.</summary>
    Refill,

    GrowCopy,

    /// <summary>Writes the first content, and declares it valid.</summary>
    Fill,

    GrowDevice,

    GrowFileSystem,
}

/// <summary>Decides what a running volume needs next. Pure.</summary>
/// <param name="Volume">What is declared.</param>
/// <param name="State">What DRBD reports.</param>
internal sealed record VolumeTasks(VolumeSpec Volume, DrbdState State)
{
    public bool IsSource { get; init; }

    public bool IsShared { get; init; }

    /// <summary>Whether it was connected after sharing last ended, so that the peer may have shared it.</summary>
    public bool WasConnected { get; init; }

    public bool IsMounted { get; init; }

    /// <summary>The size that this host's copy is known to have at least.</summary>
    public long CopyMiB { get; init; }

    /// <summary>The size that the file system is known to have.</summary>
    public long FileSystemMiB { get; init; }

    public long DeviceMiB => State.SizeBytes >> 20;

    public bool IsConnected => State.Connections.All(peer => peer.IsConnected);

    private bool MayBeShared => IsShared || (Volume.IsForGuest && WasConnected);

    public VolumeTask Next => State switch
    {
        _ when MayBeShared && !IsConnected => VolumeTask.EndSharing,
        _ when State.Disks.Any(disk => disk.IsLost) => VolumeTask.Refill,
        { IsNewEverywhere: true } when IsSource => VolumeTask.Fill,
        _ when Math.Max(CopyMiB, DeviceMiB) < Volume.SizeMiB => VolumeTask.GrowCopy,
        { IsPrimary: true, IsInSync: true } when DeviceMiB < Volume.SizeMiB => VolumeTask.GrowDevice,
        { IsPrimary: true } when Volume.HasFileSystem && IsMounted && FileSystemMiB < DeviceMiB =>
            VolumeTask.GrowFileSystem,
        _ => VolumeTask.None,
    };
}
