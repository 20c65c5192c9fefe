using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Finds backups in a repository, or in a directory that the hosts may or may not share.</summary>
public static class GuestBackups
{
    /// <summary>Returns the backups at a place, as one node sees them.</summary>
    public delegate Task<IEnumerable<GuestBackup>> Lister(string node, string place, CancellationToken cancellation);

    /// <summary>Returns each once, with a node that has it, the oldest first.</summary>
    public static Task<List<(string Node, GuestBackup Backup)>> ListAsync(
        string directory, IEnumerable<string> nodes, IClusterReader cluster, CancellationToken cancellation) =>
        ListAsync(directory, nodes, ListerOf(cluster), cancellation);

    /// <summary>The same, by another way of asking a node.</summary>
    public static async Task<List<(string Node, GuestBackup Backup)>> ListAsync(
        string directory, IEnumerable<string> nodes, Lister list, CancellationToken cancellation)
    {
        var found = new List<(string Node, GuestBackup Backup)>();
        var asked = nodes.Select(ListOnAsync).ToList();
        var isRepository = RepositoryPath.Parse(directory) is not null;
        await foreach (var answer in Task.WhenEach(asked))
        {
            if (isRepository && !answer.IsCompletedSuccessfully && asked.Exists(other => !other.IsFaulted))
            {
                // Any host that reaches it will do.
                continue;
            }

            found.AddRange(await answer);
            if (isRepository || found.Exists(one => one.Backup.Path == directory.TrimEnd('/')))
            {
                // No host can have a newer one, so a mount that hangs on another need not be waited for.
                break;
            }
        }

        return [.. found.OrderBy(one => one.Backup.Time).ThenBy(one => one.Node).DistinctBy(one => one.Backup.Path)];

        async Task<IEnumerable<(string, GuestBackup)>> ListOnAsync(string node) =>
            (await list(node, directory, cancellation)).Select(backup => (node, backup));
    }

    /// <summary>Returns a guest's backup with its parameters.</summary>
    /// <exception cref="MistakeException">There is none, or there are those of several guests.</exception>
    public static async Task<(string Node, GuestBackup Backup)> FindAsync(
        string path, Pool pool, IClusterReader cluster, CancellationToken cancellation)
    {
        var chosen = await FindAsync(path, pool, ListerOf(cluster), cancellation);
        return chosen.Backup switch
        {
            { Parameters.Count: 0 } when chosen.Backup.Path != path =>
                await FindAsync(chosen.Backup.Path, pool, cluster, cancellation),
            var backup when !backup.Parameters.ContainsKey("volumes") => throw Mistakes.Refused(
                "backup", $"{backup.Path} is no backup of a guest", "For a volume: mkctl create volume --backup"),
            _ => chosen,
        };
    }

    /// <summary>Returns the backup at a path, or the newest in a guest's directory, a verified one if any is.</summary>
    /// <exception cref="MistakeException">There is none, or there are those of several guests.</exception>
    public static async Task<(string Node, GuestBackup Backup)> FindAsync(
        string path, Pool pool, Lister list, CancellationToken cancellation)
    {
        if (!RepositoryPath.IsPlace(path))
        {
            throw Mistakes.Invalid("backup", path, "an absolute path, or one in a repository such as nas:office/web");
        }

        var found = await ListAsync(path, pool.Serving, list, cancellation);
        var withoutDisk = pool.Running.Except(pool.Serving);
        if (found is [] && await ListAsync(path, withoutDisk, list, cancellation) is [.., var far])
        {
            throw Mistakes.Refused(
                "backup", $"Only {far.Node} has that backup, and its disk of {pool.Name} is missing",
                $"Copy {far.Backup.Path} to {string.Join(" or ", pool.Serving)}, and name the copy.");
        }

        return found.Select(one => Path.GetDirectoryName(one.Backup.Path)!).Distinct().ToArray() switch
        {
            [] => throw Mistakes.NotFound(
                "backup", $"No host of {pool.Name} has a complete backup in {path}", "See 'mkctl vm backups'."),
            [_] when found.DistinctBy(one => one.Backup.Guest).Count() == 1 =>
                found.LastOrDefault(one => one.Backup.Verified, found[^1]),
            var several => throw Mistakes.Refused(
                "backup", $"{path} has the backups of several guests", "Name one guest's directory.", several),
        };
    }

    /// <summary>Returns the path of the image that a backup has of a volume.</summary>
    public static string ImageOf(GuestBackup backup, string volume) =>
        $"{backup.Path}/{Path.GetFileName(volume)}.{(RepositoryPath.Parse(backup.Path) is null ? "qcow2" : "raw")}";

    /// <summary>Returns the path of the backups that a guest follows or schedules; null if it has none.</summary>
    public static string? PlaceOf(V1.Object guest, string cluster) => GuestCopies.FollowedBy(guest)
        ?? (guest.Resource.Parameters.GetValueOrDefault("backup-repository") is [_, ..] repository
            ? $"{new RepositoryPath(repository, cluster, guest.InstanceName())}"
            : guest.Resource.Parameters.GetValueOrDefault("backup-directory") is [_, ..] directory
                ? Path.Combine(directory, cluster, guest.InstanceName())
                : null);

    /// <summary>Keeps a new guest's retention away from the backups of an earlier guest of its name.</summary>
    public static void BeginSeries(Dictionary<string, string> parameters, GetStatusResponse now) =>
        parameters["backup-series"] = $"since-{now.Time?.ToDateTime():s}Z";

    private static Lister ListerOf(IClusterReader cluster) => async (node, place, cancellation) =>
    {
        var request = new ListGuestBackupsRequest { Node = node, Directory = place };
        var answer = await cluster.AskGuestHostAsync(
            (driver, options) => driver.ListGuestBackupsAsync(request, options), cancellation);
        return answer?.Backups
            ?? throw Mistakes.Refused("", $"{node} has no libvirt driver", "Install microkernel-driver-libvirt.");
    };
}
