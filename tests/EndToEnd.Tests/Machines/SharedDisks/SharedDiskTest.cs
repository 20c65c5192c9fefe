using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.SharedDisks;

/// <summary>
/// Base of tests in which hosts append to one file of the resource "files", by <c>assets/shared-writer</c>.
/// </summary>
public abstract class SharedDiskTest : StackTest
{
    /// <summary>Makes GFS2 on the device that follows, with the smallest journals.</summary>
    protected const string MakeGfs2 = "mkfs.gfs2 -O -q -K -p lock_dlm -t lab:files -J 8 -r 32";

    /// <summary>
    /// Forms two hosts that have the lock manager's driver, and an empty disk that is promoted on both.
    /// </summary>
    protected static async Task<Cluster> PromoteOnBothAsync()
    {
        var cluster = await TestCluster.StartAsync(
            await BuildPairAsync(diskMiB: 128),
            new MachineStack(ClusterPrograms.DrbdDriver, ClusterPrograms.DlmDriver));
        // DRBD's defaults copy a returning host's disk for minutes while the other writes.
        await cluster.Admin.ApplyAsync(
            await MachineStack.ReadAsync("dual-primary.yaml")
                + "    resync-rate: 200M\n    disk.c-plan-ahead: \"0\"\n    disk.c-min-rate: \"0\"\n");
        await cluster.BothPromotedAsync();
        return cluster;
    }

    /// <summary>Waits until hosts have the file system, and has them write to it.</summary>
    protected static async Task StartWritersAsync(Cluster cluster, params string[] nodes)
    {
        await Task.WhenAll(nodes.Select(node => cluster.RunAsync(node, $"""
            until mountpoint -q /srv; do sleep 1; done
            {LabPaths.OnHost(LabPaths.Asset("shared-writer"))} /srv/lines >>/run/host/log/writer.log 2>&1 </dev/null &
            """)));
        await AllWriteOnAsync(cluster, nodes);
    }

    /// <summary>Waits until each of the hosts has written more.</summary>
    protected static Task AllWriteOnAsync(Cluster cluster, params string[] nodes) =>
        Task.WhenAll(nodes.Select(node => WritesOnAsync(cluster.Lab[node], lines: 2)));

    /// <summary>Boots a host that was fenced, and has it write again.</summary>
    protected static async Task BringBackAsync(Cluster cluster, string node)
    {
        await cluster.Lab[node].TurnOnAsync(Cancellation);
        await StartWritersAsync(cluster, node);
    }

    /// <summary>
    /// Checks that a host finds each line that was acknowledged to any host; returns how many these are.
    /// </summary>
    protected static async Task<int> AssertNothingLostAsync(Cluster cluster, string reader)
    {
        var acknowledged =
            cluster.Nodes.Values.SelectMany(node => NumberedBlocks.AcknowledgedLines(node.Host)).ToList();
        Assert.Distinct(acknowledged.Select(line => line.Split(' ')[0]));
        Assert.Empty(acknowledged.Except((await cluster.RunAsync(reader, "cat /srv/lines")).Split('\n')));
        return acknowledged.Count;
    }

    /// <summary>Ends the writers, and stops a resource with all that depends on it; no stop may fail.</summary>
    protected static async Task StopAsync(Cluster cluster, string resource, params string[] nodes)
    {
        await Task.WhenAll(nodes.Select(node => cluster.RunAsync(
            node, "touch /run/enough; while fuser -s /srv/lines; do sleep 0.2; done")));
        await cluster.Admin.DoAsync("disable", resource);
        var status = await cluster.WaitForAsync(
            s => s.Resources.Single(r => r.Name == resource).Nodes.Count == 0, $"{resource} stopped");
        Assert.All(nodes, node => Assert.Equal(NodeState.Online, status.Nodes.Single(n => n.Name == node).State));
    }
}
