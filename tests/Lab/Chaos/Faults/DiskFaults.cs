using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Harms the disk of a node's core.</summary>
/// <param name="Name">For people.</param>
/// <param name="HarmAsync">Does it.</param>
/// <param name="MendAsync">Repairs it; null where only a boot of the host helps.</param>
public sealed record DiskFault(string Name, Func<NodeDisk, Task> HarmAsync, Func<NodeDisk, Task>? MendAsync = null)
    : Fault(Name)
{
    /// <summary>Gets every kind.</summary>
    public static IReadOnlyList<Fault> All { get; } =
    [
        new DiskFault("disk full", disk => disk.FillAsync(), disk => disk.EmptyAsync()),
        new DiskFault("disk stalls", disk => disk.FreezeAsync(), disk => disk.ThawAsync()),
        new DiskFault("disk read-only", disk => disk.TurnReadOnlyAsync()),
        new DiskFault("disk with I/O errors", disk => disk.FailAsync()),
    ];

    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        await HarmAsync(victim.Disk);
        return new Harm(Name, MendAsync is null ? null : () => MendAsync(victim.Disk));
    }
}
