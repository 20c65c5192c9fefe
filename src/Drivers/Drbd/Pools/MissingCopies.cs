using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Finds the stopped volumes that only the other host has, as after a disk was replaced.</summary>
internal sealed class MissingCopies
{
    private readonly ConcurrentDictionary<string, List<string>> _lastSeen = [];

    /// <summary>One counts at the second look, since the hosts do not create or destroy it at the same time.</summary>
    public ResourceProblem? ProblemOf(string pool, PoolContents own, PeerCopy peer)
    {
        var missing = peer.StoppedIn(pool).Where(volume => own.SizeOf(volume) == 0).ToList();
        var lasting = missing.Intersect(_lastSeen.GetValueOrDefault(pool) ?? []).ToList();
        _lastSeen[pool] = missing;
        return lasting.Count == 0 ? null : new(
            "MK-POOL-COPIES", $"Only the other host of {pool} has a copy of {string.Join(", ", lasting)}.",
            "A volume is copied only while it runs. Enable it, create it again with --reuse, or destroy it.");
    }
}
