using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// Cluster file systems on the disk of <c>samples/stacks/dual-primary.yaml</c>: OCFS2 with its own membership (<c>shared-files.yaml</c>), and
/// GFS2, whose lock manager the cluster tells who is there (<c>gfs2.yaml</c>).
/// </summary>
public sealed class SharedFilesTests : StackTest
{
    private const string StartServices = """
        cat >/etc/ocfs2/cluster.conf <<'EOT'
        cluster:
        	node_count = 2
        	name = shared

        node:
        	ip_port = 7777
        	ip_address = 10.20.1.1
        	number = 1
        	name = n1
        	cluster = shared

        node:
        	ip_port = 7777
        	ip_address = 10.20.1.2
        	number = 2
        	name = n2
        	cluster = shared
        EOT
        printf 'O2CB_ENABLED=true\nO2CB_BOOTCLUSTER=shared\n' >/etc/default/o2cb
        /etc/init.d/o2cb online
        """;

    [Fact(Explicit = true)]
    public async Task Ocfs2_HostLosesPower_TheOtherWritesOnAndHasAllThatEitherWasToldToBeWritten()
    {
        await using var cluster = await PromoteOnBothAsync(ClusterPrograms.DrbdDriver);
        var lab = cluster.Lab;
        await cluster.RunAsync("n1", StartServices);
        await cluster.RunAsync("n2", StartServices);
        await cluster.RunAsync(
            "n1", "mkfs.ocfs2 -q -N 2 -J size=4M --cluster-stack=o2cb --cluster-name=shared /dev/drbd0");
        await cluster.ApplyAsync("shared-files.yaml");
        await WriteOnBothAsync(cluster);

        // Were the disk started anew for this, nobody could write on.
        await cluster.ApplyTextAsync(await MachineCluster.ReadAsync("dual-primary.yaml") + "    resync-rate: 100M\n");
        foreach (var node in new[] { "n1", "n2" })
        {
            await EventuallyAsync(
                async () => (await cluster.RunAsync(node, "drbdsetup show r0")).Contains("resync-rate", StringComparison.Ordinal),
                $"the disk of {node} resynchronizes by its new rate");
        }

        await Task.WhenAll(WritesOnAsync(lab["n1"]), WritesOnAsync(lab["n2"]));

        await lab["n1"].KillAsync(Cancellation);

        await WritesOnAsync(lab["n2"]);
        await CheckAsync(cluster, "n1");
        await CheckAsync(cluster, "n2");

        // Changes are copied back slowly while others are made.
        await cluster.RunAsync("n2", "touch /run/enough");
        await lab["n1"].TurnOnAsync(Cancellation);
        await cluster.RunAsync("n1", StartServices);
        await BothMountedAsync(cluster);
        await AssertSameAsync(cluster);
    }

    [Fact(Explicit = true)]
    public async Task Gfs2_HostLosesPowerAndDriversDie_AllThatWasToldToBeWrittenIsThereAndTheFileSystemIsClean()
    {
        await using var cluster = await PromoteOnBothAsync(ClusterPrograms.DrbdDriver, ClusterPrograms.DlmDriver);
        var lab = cluster.Lab;
        await cluster.RunAsync("n1", "mkfs.gfs2 -O -q -p lock_dlm -t lab:files -j 2 -J 8 /dev/drbd0");
        await cluster.ApplyAsync("gfs2.yaml");
        await WriteOnBothAsync(cluster);

        // The kernel stops all locks when nobody manages its members; the driver that comes after goes on from there.
        await cluster.RunAsync("n2", "pkill -KILL -f microkernel-driver-dlm");
        await Task.WhenAll(WritesOnAsync(lab["n1"]), WritesOnAsync(lab["n2"]));

        await lab["n1"].KillAsync(Cancellation);

        await WritesOnAsync(lab["n2"]);
        await CheckAsync(cluster, "n1");
        await CheckAsync(cluster, "n2");

        await cluster.RunAsync("n2", "touch /run/enough");
        await lab["n1"].TurnOnAsync(Cancellation);
        await BothMountedAsync(cluster);
        await AssertSameAsync(cluster);

        (await cluster.Cluster[CoreConfiguration.Witness].MkctlAsync("disable", "files")).EnsureSuccess();
        await cluster.WaitForAsync(s => s.Resources.Single(r => r.Name == "files").Nodes.Count == 0, "the files unmounted");
        await cluster.RunAsync("n2", "fsck.gfs2 -n /dev/drbd0 >&2");
    }

    private static async Task<MachineCluster> PromoteOnBothAsync(params IReadOnlyList<string> drivers)
    {
        var cluster = await MachineCluster.FormAsync(await BuildPairAsync(diskMiB: 160), drivers);
        await cluster.ApplyAsync("dual-primary.yaml");
        await cluster.WaitForAsync(s => s.Resources.Single().Instances.Count(i => i.Promoted) == 2, "the disk promoted on both");
        return cluster;
    }

    /// <summary>Has each host write lines into a file of its own, on and on, once both have the file system.</summary>
    private static async Task WriteOnBothAsync(MachineCluster cluster)
    {
        await BothMountedAsync(cluster);
        foreach (var node in new[] { "n1", "n2" })
        {
            await cluster.RunAsync(node, $"""
                (i=0; while i=$((i + 1)) && [ ! -e /run/enough ]; do
                    echo $i >>/srv/{node} && sync /srv/{node} && echo $i >>/run/host/log/acknowledged
                done) >/dev/null 2>&1 </dev/null &
                """);
        }

        await Task.WhenAll(WritesOnAsync(cluster.Lab["n1"]), WritesOnAsync(cluster.Lab["n2"]));
    }

    private static async Task AssertSameAsync(MachineCluster cluster)
    {
        var size = await cluster.RunAsync("n2", "stat --printf %s /srv/n2");
        var digest = $"head -c {size} /srv/n2 | sha256sum";
        Assert.Equal(await cluster.RunAsync("n2", digest), await cluster.RunAsync("n1", digest));
    }

    private static Task<GetStatusResponse> BothMountedAsync(MachineCluster cluster) => cluster.WaitForAsync(
        s => s.Nodes.All(n => n.State == NodeState.Online) && s.Resources.Single(r => r.Name == "files").Nodes.Count == 2,
        "the files mounted on both");

    /// <summary>Checks that n2 has each line that a node was told to be written.</summary>
    private static Task<string> CheckAsync(MachineCluster cluster, string writer)
    {
        var acknowledged = Acknowledged(cluster.Lab[writer]);
        return cluster.RunAsync(
            "n2", $"head -n {acknowledged} /srv/{writer} >/run/found; seq {acknowledged} | diff /run/found - >&2");
    }
}
