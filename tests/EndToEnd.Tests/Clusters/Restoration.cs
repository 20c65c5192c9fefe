using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Follows "Restoring" of docs/operator-guide/repair.md on all hosts.</summary>
internal static class Restoration
{
    private const string Data = "/var/lib/microkernel";

    /// <summary>Moves every log away, restores a backup on each node, and starts the cores.</summary>
    /// <param name="cluster">The cluster; its hosts are on.</param>
    /// <param name="backup">The backup, as hosts see it.</param>
    /// <param name="core">Program of the core, as hosts see it.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    public static async Task RunAsync(Cluster cluster, string backup, string core, CancellationToken cancellationToken)
    {
        foreach (var node in cluster.Nodes.Values)
        {
            await node.Core.KillAsync(cancellationToken);
            var moved = await node.Host.ExecuteAsync(
                ["mv", $"{Data}/raft", $"{Data}/raft.lost"], null, cancellationToken);
            moved.EnsureSuccess();
        }

        await RestoreAndStartAsync(cluster, backup, core, cancellationToken);
    }

    /// <summary>Restores a backup on nodes whose logs have been moved away, and starts the cores.</summary>
    public static async Task RestoreAndStartAsync(
        Cluster cluster, string backup, string core, CancellationToken cancellationToken)
    {
        foreach (var node in cluster.Nodes.Values)
        {
            var restored = await node.MkctlAsync(
                "restore", backup, "--config", "/run/host/microkerneld.yaml", "--microkerneld", core);
            Assert.Contains("of the new cluster VMCluster#", restored.EnsureSuccess().Output, StringComparison.Ordinal);
        }

        // All at once: a core that is without a quorum for long stops what its node runs, until there is one again.
        await Task.WhenAll(cluster.Nodes.Values.Select(node => node.Core.StartAsync(cancellationToken)));
    }
}
