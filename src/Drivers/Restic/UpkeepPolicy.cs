using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic;

/// <summary>Decides who checks a repository, when, and what is removed from it. Pure.</summary>
internal static class UpkeepPolicy
{
    /// <summary>Each check reads one of so many parts of the data, in turn.</summary>
    public const int Parts = 30;

    public static readonly TimeSpan Interval = TimeSpan.FromDays(1);

    /// <summary>Returns the host that does it.</summary>
    public static string? KeeperOf(string repository, GetFactsResponse facts) => facts.Resources
        .Where(one => facts.Quorate && one.Name == repository).SelectMany(one => one.States.Keys)
        .Intersect(facts.Hosts.Where(host => host is { Online: true, Maintenance: false }).Select(host => host.Name))
        .Min(StringComparer.Ordinal);

    /// <summary>Returns null if the cluster has no backups there, as when it only restores from it.</summary>
    public static DateTime? DueOf(RepositoryContents contents, string cluster, DateTime now) =>
        contents.Backups.FirstOrDefault(backup => backup.Cluster == cluster) is not { } first ? null
        : contents.Checks is not [.., var last] ? first.Time + Interval
        : contents.IsDamaged || last.Time > now ? now
        : last.Time + Interval;

    /// <summary>A part that has failed is read again until it passes.</summary>
    public static int NextPart(RepositoryContents contents)
    {
        var last = contents.Checks is [.., var check] ? check.NumberOf(RepositoryContents.PartTag) : 0;
        return contents.IsDamaged ? Math.Clamp(last, 1, Parts) : (last % Parts) + 1;
    }

    /// <summary>Whether a volume is being filled from it, for which restic holds no lock.</summary>
    public static bool IsBeingRestored(string repository, GetFactsResponse facts) => facts.Resources.Any(volume =>
        volume is { Agent: "drbd:volume", States.Count: > 0 }
        && RepositoryPath.Parse(volume.Parameters.GetValueOrDefault("image", ""))?.Repository == repository
        && !facts.Hosts.Any(host =>
            host.Attributes.GetValueOrDefault($"volume:{volume.Name}")?.Split(' ') is [_, _, "complete"]));

    /// <summary>Returns what a cluster no longer needs. A backup that is dated in the future takes no place.</summary>
    public static IEnumerable<Snapshot> Expired(RepositoryContents contents, string cluster, DateTime now) =>
        contents.Backups.Where(backup => backup.Cluster == cluster && backup.Time <= now && !backup.IsMarked)
            .GroupBy(backup => backup.Guest).SelectMany(ofGuest => ExpiredOf([.. ofGuest]))
            .SelectMany(backup => backup.Snapshots)
            .Concat(contents.Checks.SkipLast(1).Where(check => check.Cluster == cluster));

    private static IEnumerable<StoredBackup> ExpiredOf(List<StoredBackup> ofGuest)
    {
        var complete = ofGuest.FindAll(backup => backup.IsComplete);
        var surplus = complete.Where(backup => backup.Policy is not null)
            .GroupBy(backup => backup.TagOf(StoredBackup.SeriesTag)).SelectMany(Surplus).ToList();
        // The newest attempt may still be under way.
        var cutOff = ofGuest.SkipLast(1).Where(backup => backup.Manifest is null);
        // What is left of a damaged one may be the only copy of its time.
        var oldestKept = complete.Except(surplus).FirstOrDefault()?.Time;
        var outlived = ofGuest.Where(backup => backup is { IsComplete: false, Policy: not null })
            .Where(backup => backup.Time < oldestKept);
        return [.. surplus, .. cutOff, .. outlived];
    }

    /// <summary>The newest one has the policy that the guest has now.</summary>
    private static IEnumerable<StoredBackup> Surplus(IEnumerable<StoredBackup> series)
    {
        var all = series.ToList();
        var policy = all[^1].Policy!;
        var milestones = policy.Milestones(all.Select(backup => backup.Time));
        return all.SkipLast(policy.Last).Where(backup => !milestones.Contains(backup.Time));
    }
}
