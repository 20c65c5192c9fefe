using Microkernel.V1;

namespace Microkernel.Workflows.Volumes;

/// <summary>Finds backups in a directory that the hosts may or may not share.</summary>
public static class GuestBackups
{
    /// <summary>Returns each once, with a node that has it, the oldest first.</summary>
    public static async Task<List<(string Node, GuestBackup Backup)>> ListAsync(
        string directory, IEnumerable<string> nodes, IClusterReader cluster, CancellationToken cancellation)
    {
        var found = new List<(string Node, GuestBackup Backup)>();
        await foreach (var answer in Task.WhenEach(nodes.Select(ListOnAsync)))
        {
            found.AddRange(await answer);
            if (found.Exists(one => one.Backup.Path == directory.TrimEnd('/')))
            {
                // No host can have a newer one, so a mount that hangs on another need not be waited for.
                break;
            }
        }

        return [.. found.OrderBy(one => one.Backup.Time).ThenBy(one => one.Node).DistinctBy(one => one.Backup.Path)];

        async Task<IEnumerable<(string, GuestBackup)>> ListOnAsync(string node)
        {
            var request = new ListGuestBackupsRequest { Node = node, Directory = directory };
            var answer = await cluster.AskGuestHostAsync(
                (driver, options) => driver.ListGuestBackupsAsync(request, options), cancellation)
                ?? throw Mistakes.Refused("", $"The libvirt driver of {node} knows no backups", "Upgrade it.");
            return answer.Backups.Select(backup => (node, backup));
        }
    }

    /// <summary>Keeps a new guest's retention away from the backups of an earlier guest of its name.</summary>
    public static void BeginSeries(Dictionary<string, string> parameters, GetStatusResponse now) =>
        parameters["backup-series"] = $"since-{now.Time?.ToDateTime():s}Z";
}
