using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>Notices a disk that neither answers nor fails. DRBD calls it up to date, and all writes wait.</summary>
internal sealed class DiskStall(TimeProvider time)
{
    /// <summary>Longer than a disk needs to spin up, and shorter than the time between two looks.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);

    private Dictionary<long, (long Transferred, long Since)> _waiting = [];

    /// <summary>Takes in a look; returns whether a disk has had requests for a while, and has finished none.</summary>
    public bool Follow(DrbdState state)
    {
        _waiting = state.Disks.Where(disk => disk.PendingRequests > 0 && !disk.IsLost).ToDictionary(
            disk => disk.Volume,
            disk => _waiting.TryGetValue(disk.Volume, out var before) && before.Transferred == disk.TransferredKiB
                ? before
                : (disk.TransferredKiB, time.GetTimestamp()));
        return _waiting.Values.Any(disk => time.GetElapsedTime(disk.Since) >= Patience);
    }
}
