using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Finds scheduled backups that failed or were missed, and hosts that a restore has left behind.</summary>
internal static class BackupProblems
{
    /// <summary>Two periods of the packaged timer.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(10);

    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, GetStatusResponse status)
    {
        foreach (var node in status.Nodes.Select(node => node.Name))
        {
            var schedule = snapshot.RowsOf(ApiTables.Backups).GetValueOrDefault(node);
            if (schedule is { Failure.Length: > 0 })
            {
                yield return Wording.BackupFailed(node, schedule.Failure);
            }
            else if (schedule is { Last: { } last, Interval: { } interval }
                && (status.Time - last - interval).ToTimeSpan() > Tolerance)
            {
                yield return Wording.BackupOverdue(node, $"{last.ToDateTime():u}");
            }
        }

        var differing =
            from report in OnlineNodes.Reports(snapshot)
            from name in report.Value.DifferingFiles
            group report.Key by name;
        foreach (var nodes in differing)
        {
            if (snapshot.Find(V1.Object.SpecOneofCase.File, nodes.Key)?.File is { } file)
            {
                var source = file.Secret is { } secret ? $"Secret/{secret.Secret}" : $"File/{nodes.Key}";
                yield return Wording.FileDiffers(nodes.Key, file.Path, string.Join(", ", nodes), source);
            }
        }

        // A host reaches each node by one address, which need not be the same for all.
        var hosts = OnlineNodes.Reports(snapshot).Select(report => report.Value.SupersededHosts)
            .MaxBy(addresses => addresses.Count);
        if (hosts is { Count: > 0 })
        {
            yield return Wording.Superseded(status.Cluster, string.Join(", ", hosts));
        }
    }

    /// <summary>Whether the Cluster object is still the backup's, or a node has yet to report.</summary>
    public static bool IsAsRestored(ClusterSnapshot snapshot) => snapshot.OfKind(V1.Object.SpecOneofCase.Cluster)
        .Any(cluster => cluster.Metadata.Revision < snapshot.History.Revision)
        || snapshot.Members.Values.Any(StoreHistory.IsUnmet);
}
