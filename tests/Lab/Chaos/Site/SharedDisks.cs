using Microkernel.EndToEnd.Chaos.Judging;

namespace Microkernel.EndToEnd.Chaos.Site;

/// <summary>Disks that all hosts see and one at a time may use; a second user leaves a line in a journal.</summary>
/// <param name="directory">Where they are.</param>
public sealed class SharedDisks(string directory)
{
    /// <summary>Gets their names, which are those of the resources that use them, too.</summary>
    public static IReadOnlyList<string> Names { get; } = ["disk-a", "disk-b", "disk-c"];

    /// <summary>Gets what a host has while it uses a disk: a mount point, and a process with the disk's path.</summary>
    public static OnlyOnce SignsOfUse { get; } = new(
        [], [.. Names.Select(disk => $"/run/{disk}")], [.. Names.Select(disk => $"/run/lab/disks/{disk}")]);

    /// <summary>Returns a line for each time that two hosts, or two processes of one, used a disk at once.</summary>
    public IReadOnlyList<string> Corruptions() =>
    [
        .. Names.SelectMany(disk => Lines(disk)
            .Where(line => line.Contains(" corrupted ", StringComparison.Ordinal))
            .Select(line => $"{disk} was used twice at once: {line}")),
    ];

    /// <summary>Returns what happened to a disk, a line each: when by the monotonic clock, what, by whom.</summary>
    public IReadOnlyList<string> Lines(string disk)
    {
        var journal = Path.Combine(directory, $"{disk}.journal");
        return File.Exists(journal) ? File.ReadAllLines(journal) : [];
    }
}
