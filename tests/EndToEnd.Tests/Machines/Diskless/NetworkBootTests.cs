using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Diskless;

namespace Microkernel.EndToEnd.MachineTests.Diskless;

/// <summary>Machines without a disk, booted by dnsmasq and iPXE from one image; voters keep state on iSCSI.</summary>
public sealed class NetworkBootTests : MachineTest
{
    [Fact(Explicit = true)]
    public async Task Machines_FromOneImage_FailTheServiceOverAndLoseNothingInABlackout()
    {
        await using var lab = await BuildAsync(DisklessCluster.Nodes);
        var cluster = new DisklessCluster(lab);
        await cluster.FormAsync();
        await cluster.ServeAsync(preferred: "n2");

        await lab["n2"].KillAsync(Cancellation);

        await cluster.AnswersAsync(host => host != "n2");
        await cluster.BlackOutAsync();
        foreach (var voter in DisklessCluster.Voters)
        {
            Assert.Equal(0, await cluster.RejoinsAsync(voter));
        }
    }

    /// <summary>The voters are namespaces here: ten boots beside three more machines do not fit into a part.</summary>
    [Fact(Explicit = true)]
    public async Task StatelessMachine_PowerCycledTenTimes_TakesTheServiceEachTime()
    {
        await using var lab = await BuildAsync(DisklessCluster.Stateless);
        var cluster = new DisklessCluster(lab);
        await cluster.FormAsync();
        await cluster.ServeAsync(preferred: DisklessCluster.Stateless);

        await cluster.PowerCycleAsync(times: 10);
    }

    private static Task<Lab> BuildAsync(params string[] machines)
    {
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "The boot server mounts the image, which needs root.");
        return BuildLabAsync(DisklessCluster.Topology(machines));
    }
}
