using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The SAN of <c>samples/stacks/replicated-disk.yaml</c> and <c>san.yaml</c>, and a machine elsewhere that writes to
/// it.
/// </summary>
public sealed class SanTests : StackTest
{
    /// <summary>Both kinds of targets; tgt is a program, whose writes go through the host's page cache.</summary>
    [Theory(Explicit = true)]
    [InlineData("lio")]
    [InlineData("tgt")]
    public async Task Target_LosesPower_InitiatorWaitsAndLosesNothingAcknowledged(string implementation)
    {
        var lab = await BuildPairAsync(withWriter: true);
        await using var cluster = await TestCluster.StartAsync(
            lab, new MachineStack(ClusterPrograms.DrbdDriver, ClusterPrograms.IscsiDriver));
        await cluster.ReplicateDiskAsync();
        if (implementation == "tgt")
        {
            await Task.WhenAll(new[] { "n1", "n2" }.Select(node => cluster.RunAsync(node, "tgtd")));
        }

        await cluster.Admin.ApplyAsync((await MachineStack.ReadAsync("san.yaml")).Replace(
            "lun.1.device:", $"implementation: {implementation}, lun.1.device:", StringComparison.Ordinal));
        var active = await cluster.WhereAsync("san-address");
        await cluster.RunAsync(Writer, """
            modprobe iscsi_tcp && iscsid
            iscsiadm -m discovery -t sendtargets -p 10.1.4.150
            iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 600
            iscsiadm -m node --login
            udevadm settle
            ln -s /dev/disk/by-path/*san-lun-1 /run/disk
            """);
        await NumberedBlocks.WriteAsync(lab[Writer], "/run/disk", flags: "direct");
        await WritesOnAsync(lab[Writer]);

        await lab[active].KillAsync(Cancellation);

        await cluster.WhereAsync("san-address", notOn: active);
        await WritesOnAsync(lab[Writer]);
        await NumberedBlocks.CheckAsync(lab[Writer], "/run/disk", Acknowledged(lab[Writer]));
    }
}
