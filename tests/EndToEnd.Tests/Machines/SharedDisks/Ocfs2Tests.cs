using Microkernel.EndToEnd.MachineTests.Stacks;
using static Microkernel.EndToEnd.MachineTests.Stacks.MachineStack;

namespace Microkernel.EndToEnd.MachineTests.SharedDisks;

/// <summary>OCFS2 on the kernel's lock manager, as <c>samples/stacks/ocfs2.yaml</c> has it.</summary>
public sealed class Ocfs2Tests : SharedDiskTest
{
    [Fact(Explicit = true)]
    public async Task Host_LosesPower_TheOtherWritesOnAndNothingAcknowledgedIsLost()
    {
        await using var cluster = await PromoteOnBothAsync();
        await cluster.Admin.ApplyAsync((await ReadAsync("ocfs2.yaml")).Replace(
            "  agent: ocf:heartbeat:Filesystem\n", "  agent: ocf:heartbeat:Filesystem\n  targetRole: Stopped\n",
            StringComparison.Ordinal));
        await cluster.OnBothAsync("ocfs2");
        await cluster.RunAsync(
            "n1", "mkfs.ocfs2 -q -F -N 2 -J size=4M --cluster-stack=pcmk --cluster-name=lab /dev/drbd0");
        await cluster.Admin.DoAsync("enable", "files");
        await StartWritersAsync(cluster, Both);

        await cluster.Lab["n1"].KillAsync(Cancellation);

        await AllWriteOnAsync(cluster, "n2");
        await BringBackAsync(cluster, "n1");
        await AssertNothingLostAsync(cluster, "n1");
        await StopAsync(cluster, "dlm", Both);
        await cluster.RunAsync("n2", "fsck.ocfs2 -f -n /dev/drbd0 >&2");
    }
}
