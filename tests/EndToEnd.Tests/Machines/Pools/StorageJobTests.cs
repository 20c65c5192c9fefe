using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>The jobs sidecar on the real LVM and DRBD.</summary>
public sealed class StorageJobTests : PoolTest
{
    [Fact(Explicit = true)]
    public async Task Jobs_ReplaceADiskAndDestroyAVolume()
    {
        await FormAsync();
        await MkctlAsync(CreatePool);
        await MkctlAsync("create volume data fast:16M --directory /srv");
        var serving = await Cluster.WhereAsync("data-files");
        var idle = MachineStack.Other(serving);
        await Cluster.RunAsync(idle, $"echo 1 >/sys/block/$(basename $(readlink {Data.Path}))/device/../remove");
        await Cluster.RunAsync(serving, "touch /srv/new; sync");
        await Cluster.WaitForAsync(s => s.Problems.Any(p => p.Code == "MK-DRBD-DISKLESS"), "the loss is reported");

        await MkctlAsync($"pool replace fast {idle}={Spare.Path}");
        await InSyncAsync("data");
        await MkctlAsync("volume destroy data --yes");

        await Cluster.RunOnBothAsync("[ -z \"$(lvs --noheadings)\" ]");
        var jobs = ListJobsResponse.Parser.ParseJson(await MkctlAsync("job list -o json")).Jobs;
        Assert.Equal([JobState.Succeeded, JobState.Succeeded], jobs.Select(job => job.State));
    }
}
