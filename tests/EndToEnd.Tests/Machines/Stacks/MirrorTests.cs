using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The storage of <c>samples/stacks/mirror.yaml</c> and <c>nfs.yaml</c>, and a machine elsewhere that writes to it.
/// </summary>
public sealed class MirrorTests : StackTest
{
    private const string StartServices = """
        echo 'AUTO -all' >/etc/mdadm/mdadm.conf
        modprobe raid1 && modprobe iscsi_tcp && iscsid
        rpcbind && mount -t nfsd nfsd /proc/fs/nfsd && rpc.nfsd 2 && rpc.mountd
        """;

    [Theory(Explicit = true)]
    [InlineData("n1", "n2")]
    [InlineData("n1", "n2", "n3")]
    public async Task ActiveNode_LosesPower_NfsClientLosesNothingAcknowledgedAndTheMirrorBecomesWhole(
        params string[] nodes)
    {
        var lab = await BuildPairAsync(withWriter: true, withThird: nodes.Length == 3);
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.IscsiDriver));
        foreach (var node in nodes)
        {
            await cluster.RunAsync(node, StartServices);
        }

        await cluster.ApplySampleAsync("mirror.yaml");
        if (nodes.Length == 3)
        {
            await cluster.ApplySampleAsync("third-side.yaml");
        }

        await cluster.WaitForAsync(
            s => s.Resources.Count == 2 * nodes.Length
                && s.Resources.Where(r => r.Name.StartsWith("side", StringComparison.Ordinal))
                    .All(r => r.Nodes.Count == nodes.Length),
            "every node logged in at every one");
        await cluster.MakeMirrorAsync(nodes);

        await cluster.ApplySampleAsync("nfs.yaml");
        var active = await cluster.WhereAsync("address");
        await cluster.RunAsync(Writer, """
            mkdir -p /mnt/share && mount -t nfs -o vers=3,nolock,hard 10.1.4.150:/srv /mnt/share
            (i=0; while i=$((i + 1)); do
                echo $i | dd of=/mnt/share/numbers oflag=append,sync conv=notrunc && echo $i >>/run/host/log/acknowledged
            done) >/dev/null 2>&1 </dev/null &
            """);
        await WritesOnAsync(lab[Writer]);

        await lab[active].KillAsync(Cancellation);

        var other = await cluster.WhereAsync("address", notOn: active);
        await WritesOnAsync(lab[Writer]);
        var acknowledged = Acknowledged(lab[Writer]);
        // A line whose acknowledgement was lost may be there twice: NFS sends it again.
        await cluster.RunAsync(
            other, $"[ \"$(uniq /srv/numbers | head -n {acknowledged})\" = \"$(seq {acknowledged})\" ]");

        await lab[active].TurnOnAsync(Cancellation);
        await cluster.WaitForAsync(
            s => s.Nodes.Single(n => n.Name == active).State == NodeState.Online, $"{active} back");
        await cluster.RunAsync(active, StartServices);
        await EventuallyAsync(
            async () => await cluster.RunAsync(other, "cat /sys/block/md0/md/degraded") == "0\n", "the mirror whole");
        var status = await cluster.WaitForAsync(s => s.Nodes.All(n => n.State == NodeState.Online), "all online");
        Assert.Empty(status.Resources.Single(r => r.Name == "export").Failures);
    }
}
