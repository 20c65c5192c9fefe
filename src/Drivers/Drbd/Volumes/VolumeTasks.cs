using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Work that brings a running volume closer to its declaration.</summary>
internal enum VolumeTask
{
    None,

    /// <summary>Makes the copy that the start has not found, and brings DRBD up on it.</summary>
    Allocate,

    /// <summary>Forbids a second primary again: a returning peer with another setting would be refused.</summary>
    EndSharing,

    /// <summary>Makes a new copy, once the pool has a new disk.</summary>
    Refill,

    GrowCopy,

    /// <summary>Takes the next <see cref="CreationStep"/>.</summary>
    Create,

    /// <summary>Applies the <see cref="ResyncLimits"/>.</summary>
    LimitResync,

    GrowDevice,

    GrowFileSystem,
}

/// <summary>Decides what a running volume needs next. Pure.</summary>
/// <param name="Volume">What is declared.</param>
/// <param name="State">What DRBD reports.</param>
internal sealed record VolumeTasks(VolumeSpec Volume, DrbdState State)
{
    public bool IsAllocating { get; init; }

    public bool IsSource { get; init; }

    /// <summary>Whether the store is known to say that it has its content.</summary>
    public bool IsCreated { get; init; } = true;

    /// <summary>The limits that DRBD has yet to get for a resync under way; otherwise null.</summary>
    public ResyncLimits? NewLimits { get; init; }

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

    /// <summary>DRBD resizes only then without a resync.</summary>
    private bool CanGrow =>
        State.IsInSync && (State.IsPrimary || State.Connections.Any(peer => peer.PeerRole == "Primary"));

    public VolumeTask Next => State switch
    {
        _ when IsAllocating => VolumeTask.Allocate,
        _ when MayBeShared && !IsConnected => VolumeTask.EndSharing,
        _ when State.Disks.Any(disk => disk.IsLost) => VolumeTask.Refill,
        _ when NewLimits is not null => VolumeTask.LimitResync,
        { IsNewEverywhere: true } => VolumeTask.Create,
        { IsBlankAndAlone: true } when IsSource && Volume.CreatesAlone && !IsCreated => VolumeTask.Create,
        { IsUpToDate: true } when !IsCreated => VolumeTask.Create,
        _ when CanGrow && Math.Max(CopyMiB, DeviceMiB) < Volume.SizeMiB => VolumeTask.GrowCopy,
        { IsPrimary: true, IsInSync: true } when DeviceMiB < Volume.SizeMiB => VolumeTask.GrowDevice,
        { IsPrimary: true } when Volume.HasFileSystem && IsMounted && FileSystemMiB < DeviceMiB =>
            VolumeTask.GrowFileSystem,
        _ => VolumeTask.None,
    };
}
