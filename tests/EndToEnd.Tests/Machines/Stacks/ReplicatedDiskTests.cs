using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The stack of <c>samples/stacks/replicated-disk.yaml</c> and <c>share.yaml</c>, as a running cluster looks after it.
/// </summary>
public sealed class ReplicatedDiskTests : StackTest
{
    [Fact(Explicit = true)]
    public async Task ActiveNode_LosesPower_IsFencedAndEveryAcknowledgedByteIsOnTheOther()
    {
        var lab = await BuildPairAsync();
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        await cluster.RunAsync(await cluster.ReplicateDiskAsync(), "mke2fs -q -t ext4 /dev/drbd0");
        await cluster.ApplySampleAsync("share.yaml");
        var active = await cluster.WhereAsync("address");
        await cluster.RunAsync(active, """
            (i=0; while i=$((i + 1)); do
                echo $i >>/srv/numbers && sync /srv/numbers && echo $i >>/run/host/log/acknowledged
            done) >/dev/null 2>&1 </dev/null &
            """);
        await WritesOnAsync(lab[active]);

        await lab[active].KillAsync(Cancellation);

        var other = await cluster.WhereAsync("address", notOn: active);
        var acknowledged = Acknowledged(lab[active]);
        await cluster.RunAsync(other, $"[ \"$(head -n {acknowledged} /srv/numbers)\" = \"$(seq {acknowledged})\" ]");
        var events = await cluster.EventsAsync(CoreConfiguration.Witness);
        Assert.Contains(events, e => e.Code == "FencingSucceeded" && e.About?.Name == active);
    }

    [Fact(Explicit = true)]
    public async Task Secondary_LosesPower_PrimaryWritesOnOnceItIsFenced()
    {
        const int PingSeconds = 120;
        var lab = await BuildPairAsync();
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        var primary = await cluster.ReplicateDiskAsync(
            $"    net.ping-int: \"{PingSeconds}\"\n    net.ko-count: \"0\"\n");
        var fenced = await FencingFeed.StartAsync(cluster);
        await NumberedBlocks.WriteAsync(lab[primary], "/dev/drbd0");
        await WritesOnAsync(lab[primary]);
        var since = Stopwatch.StartNew();
        using var writer = new WriterWatch(lab[primary], since);

        await fenced.AfterAsync(() => lab[MachineStack.Other(primary)].KillAsync(Cancellation));

        var fencing = since.Elapsed;
        await WritesOnAsync(lab[primary]);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"fenced after {fencing.TotalSeconds:0.0} s, writes after {writer.Resumed.TotalSeconds:0.0} s");
        Assert.True(writer.Resumed.TotalSeconds < PingSeconds, "DRBD had to notice the loss by itself");
    }

    [Fact(Explicit = true)]
    public async Task Link_OfAPairFails_FencesNobody()
    {
        const string CutReplication = "nft add rule bridge lab links tcp dport 7789 drop";
        var lab = await TestLab.StartAsync(Pair(new DiskSpec("DATA", 64)));
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        await cluster.Admin.ShellAsync("mkctl set cluster/cluster quorumLossTimeout=10m");
        var primary = await cluster.ReplicateDiskAsync();
        var secondary = lab[MachineStack.Other(primary)];
        await NumberedBlocks.WriteAsync(lab[primary], "/dev/drbd0");

        await RestartSwitchAsync();

        await OnSwitchAsync(CutReplication);
        await UntilAsync("grep UpToDate/Outdated /proc/drbd");
        await WritesOnAsync(lab[primary]);
        await secondary.RunAsync("grep ds:Outdated/ /proc/drbd");

        async Task RestartSwitchAsync()
        {
            await OnSwitchAsync("for n in 1 2; do ip address delete 10.1.4.20$n/32 dev service; done");
            await lab.Links.CutAsync("n1", "n2");
            await UntilAsync("pgrep -f '[-]-expires'");
            await UntilAsync("agent=$(pgrep -of '[f]ence_ipmilan') && while kill -0 $agent; do sleep 1; done");
            await lab.Links.HealAsync();
            await OnSwitchAsync("for n in 1 2; do ip address add 10.1.4.20$n/32 dev service; done");
            await UntilAsync("! pgrep -f '[f]ence-peer'");
            Assert.True(await secondary.IsOnAsync(Cancellation));
            await UntilAsync("grep UpToDate/UpToDate /proc/drbd");
            await WritesOnAsync(lab[primary]);
        }

        Task UntilAsync(string test) => cluster.RunAsync(primary, $"until {test}; do sleep 1; done");

        async Task OnSwitchAsync(string line) => (await lab.ExecuteAsync(["sh", "-ec", line])).EnsureSuccess();
    }
}
