using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Makes a host's copy of a volume. LVM takes its changes in turn, so many new volumes wait for each other. They do so
/// after their starts, where no timeout runs.
/// </summary>
internal sealed class CopyAllocation(VolumeSpec volume, DrbdParts parts, DriverSetup setup)
{
    private readonly LocalPool _pool = new(volume.Pool, setup.State);
    private readonly VolumeCreation _creation = new(volume.Name, parts, setup.Session);

    /// <summary>Whether the volume has started, and DRBD has yet to get it.</summary>
    public bool IsPending => File.Exists(Mark);

    private string Mark => $"{parts.StateFolder}/{volume.Name}.allocating";

    /// <summary>Finds out at a start whether the copy has to be made.</summary>
    /// <exception cref="ResourceActionException">It has to, and cannot.</exception>
    public async Task PrepareAsync(PeerCopy peer, CancellationToken deadline)
    {
        End();
        var contents = await _pool.SurveyAsync(volume.Name, deadline);
        if (CopySteps.Missing(contents, volume.Name, NewMiB(peer)).Count > 0)
        {
            WholeFile.Write(Mark, "");
        }
    }

    public async Task AllocateAsync(PeerCopy peer, int minor, CancellationToken ended)
    {
        var newMiB = NewMiB(peer);
        if (await _pool.ProvideAsync(volume.Name, newMiB, minor, ended) && newMiB is { } allocatedMiB)
        {
            await _creation.TryEraseAsync(volume.Disk, allocatedMiB, ended);
        }
    }

    public void End()
    {
        parts.Module.ForgetReading();
        File.Delete(Mark);
    }

    private long? NewMiB(PeerCopy peer) => peer.SizeOfNewCopy(volume) ?? (_creation.IsPending ? volume.SizeMiB : null);
}
