using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>The cluster file system of <c>samples/stacks/dual-primary.yaml</c> and <c>shared-files.yaml</c>.</summary>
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
        # The manual's limits for a fence device with the default timeout.
        printf 'O2CB_IDLE_TIMEOUT_MS=90000\nO2CB_HEARTBEAT_THRESHOLD=46\n' >>/etc/default/o2cb
        /etc/init.d/o2cb online
        """;

    [Fact(Explicit = true)]
    public async Task Host_LosesPower_TheOtherWritesOnAndHasAllThatEitherWasToldToBeWritten()
    {
        var lab = await BuildPairAsync(diskMiB: 160);
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        await cluster.RunAsync("n1", StartServices);
        await cluster.RunAsync("n2", StartServices);
        await cluster.ApplySampleAsync("dual-primary.yaml");
        await cluster.WaitForAsync(
            s => s.Resources.Single().Instances.Count(i => i.Promoted) == 2, "the disk promoted on both");
        await cluster.RunAsync(
            "n1", "mkfs.ocfs2 -q -N 2 -J size=4M --cluster-stack=o2cb --cluster-name=shared /dev/drbd0");
        await cluster.ApplySampleAsync("shared-files.yaml");
        await BothMountedAsync(cluster);
        foreach (var node in new[] { "n1", "n2" })
        {
            await cluster.RunAsync(node, $"""
                (i=0; while i=$((i + 1)) && [ ! -e /run/enough ]; do
                    echo $i >>/srv/{node} && sync /srv/{node} && echo $i >>/run/host/log/acknowledged
                done) >/dev/null 2>&1 </dev/null &
                """);
        }

        await Task.WhenAll(WritesOnAsync(lab["n1"]), WritesOnAsync(lab["n2"]));

        // Were the disk started again for this, nobody could write on.
        await cluster.Admin.ApplyAsync(await MachineStack.ReadAsync("dual-primary.yaml") + "    resync-rate: 100M\n");
        foreach (var node in new[] { "n1", "n2" })
        {
            await EventuallyAsync(
                async () => (await cluster.RunAsync(node, "drbdsetup show r0"))
                    .Contains("resync-rate", StringComparison.Ordinal),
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
        var size = await cluster.RunAsync("n2", "stat --printf %s /srv/n2");
        var digest = $"head -c {size} /srv/n2 | sha256sum";
        Assert.Equal(await cluster.RunAsync("n2", digest), await cluster.RunAsync("n1", digest));
    }

    private static Task<GetStatusResponse> BothMountedAsync(Cluster cluster) => cluster.WaitForAsync(
        s => s.Nodes.All(n => n.State == NodeState.Online)
            && s.Resources.Single(r => r.Name == "files").Nodes.Count == 2,
        "the files mounted on both");

    /// <summary>Checks that n2 has each line that a node was told to be written.</summary>
    private static Task<string> CheckAsync(Cluster cluster, string writer)
    {
        var acknowledged = Acknowledged(cluster.Lab[writer]);
        return cluster.RunAsync(
            "n2", $"head -n {acknowledged} /srv/{writer} >/run/found; seq {acknowledged} | diff /run/found - >&2");
    }
}
