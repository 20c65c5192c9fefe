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
        foreach (var node in nodes)
        {
            var request = new ListGuestBackupsRequest { Node = node, Directory = directory };
            var answer = await cluster.AskGuestHostAsync(
                (driver, options) => driver.ListGuestBackupsAsync(request, options), cancellation)
                ?? throw Mistakes.Refused("", $"The libvirt driver of {node} knows no backups", "Upgrade it.");
            found.AddRange(answer.Backups.Select(backup => (node, backup)));
        }

        return [.. found.DistinctBy(one => one.Backup.Path).OrderBy(one => one.Backup.Time)];
    }
}
