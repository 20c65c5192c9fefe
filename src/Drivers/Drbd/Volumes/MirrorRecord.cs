using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// A file that exists while the peer has every write that this host has acknowledged. It outlasts the pool's disk, so
/// that a host which has lost that can still vouch for the other copy (ADR 0056).
/// </summary>
internal sealed class MirrorRecord(string folder, string volume)
{
    private const string Suffix = ".mirrored";

    /// <summary>DRBD's handler removes it too, before it lets this host write alone.</summary>
    public string Path => System.IO.Path.Combine(folder, volume + Suffix);

    public static IEnumerable<string> VolumesIn(string folder) =>
        (Directory.Exists(folder) ? Directory.GetFiles(folder, $"*{Suffix}") : [])
        .Select(file => System.IO.Path.GetFileName(file)[..^Suffix.Length]).Order(StringComparer.Ordinal);

    /// <summary>Returns whether it is to exist; null for no change, as this host cannot write. Pure.</summary>
    public static bool? IsDue(DrbdState state) => state switch
    {
        { IsInSync: true } => true,
        _ when state.Replications.Any(peer => peer.IsBehind) => false,
        { IsPrimary: true } when !state.Replications.Any(peer => peer.IsCurrent) => false,
        _ => null,
    };

    public async Task FollowAsync(DrbdState state, CancellationToken deadline)
    {
        try
        {
            if (IsDue(state) == false)
            {
                await RemoveAsync(deadline);
            }
            else if (IsDue(state) == true && !File.Exists(Path))
            {
                Directory.CreateDirectory(folder);
                await File.WriteAllTextAsync(Path, "", deadline);
            }
        }
        catch (Exception e) when (e is IOException or ResourceActionException)
        {
            // A full or failing system disk must not fail a monitor, and the next look tries again.
        }
    }

    public async Task RemoveAsync(CancellationToken deadline)
    {
        if (File.Exists(Path))
        {
            File.Delete(Path);
            await DrbdParts.Sync.RunAsync(deadline, folder);
        }
    }
}
