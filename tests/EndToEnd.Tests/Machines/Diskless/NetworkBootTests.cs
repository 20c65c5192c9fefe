using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Tests.Diskless;

namespace Microkernel.EndToEnd.MachineTests.Diskless;

/// <summary>Machines without a disk, booted by dnsmasq and iPXE from one image; voters keep state on iSCSI.</summary>
public sealed class NetworkBootTests : MachineTest
{
    [Fact(Explicit = true)]
    public async Task Machines_FromOneImage_FailTheServiceOverAndLoseNothingInABlackout()
    {
        await using var lab = await BuildAsync(DisklessStack.Nodes);
        var cluster = await TestCluster.StartAsync(lab, new DisklessStack());
        await cluster.Stack.ServeAsync(preferred: "n2");

        await lab["n2"].KillAsync(Cancellation);

        await cluster.Stack.AnswersAsync(host => host != "n2");
        await cluster.Stack.BlackOutAsync();
        foreach (var voter in DisklessStack.Voters)
        {
            Assert.Equal(0, await cluster.Stack.RejoinsAsync(voter));
        }
    }

    /// <summary>The voters are namespaces here: ten boots beside three more machines do not fit into a part.</summary>
    [Fact(Explicit = true)]
    public async Task StatelessMachine_PowerCycledTenTimes_TakesTheServiceEachTime()
    {
        await using var lab = await BuildAsync(DisklessStack.Stateless);
        var cluster = await TestCluster.StartAsync(lab, new DisklessStack());
        await cluster.Stack.ServeAsync(preferred: DisklessStack.Stateless);

        await cluster.Stack.PowerCycleAsync(times: 10);
    }

    private static Task<Lab> BuildAsync(params string[] machines)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "The boot server mounts the image, which needs root.");
        return TestLab.StartAsync(DisklessStack.Topology(machines));
    }
}
