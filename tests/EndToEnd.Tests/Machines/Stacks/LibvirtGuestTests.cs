using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The guest of <c>samples/stacks/dual-primary.yaml</c> and <c>kvm-guest.yaml</c>, with the real libvirt and QEMU.
/// </summary>
public sealed class LibvirtGuestTests : StackTest
{
    [Fact(Explicit = true)]
    public async Task Guest_MovesAlive_SurvivesItsHost_AndRunsOnlyWhereItsMemoryFits()
    {
        await using var cluster = await TestCluster.StartAsync(
            await BuildPairAsync(), new MachineStack(ClusterPrograms.DrbdDriver));
        await cluster.ApplySampleAsync("dual-primary.yaml");
        await cluster.BothPromotedAsync();
        var guest = new LibvirtGuest(cluster, "/dev/drbd0");
        await guest.InstallAsync("/etc/libvirt/ha/guest.xml");

        // These hosts have little memory, and this guest does not hear a request to shut down.
        await cluster.Admin.ApplyAsync((await MachineStack.ReadAsync("kvm-guest.yaml"))
            .Replace("\"2048\"", "\"256\"", StringComparison.Ordinal)
            .Replace("migration_transport:", "force_stop: \"true\", migration_transport:", StringComparison.Ordinal));

        await guest.SurvivesAsync(await guest.MovesAliveAsync());

        await cluster.Admin.DoAsync("set", "capacity", "utilization_host_memory_reservation=4096");
        await cluster.WaitForAsync(
            s => s.Resources.Single(r => r.Name == "guest").Reason.Contains(
                "no room for 16 host_memory", StringComparison.Ordinal),
            "no room for the memory that the agent reported");
    }
}
