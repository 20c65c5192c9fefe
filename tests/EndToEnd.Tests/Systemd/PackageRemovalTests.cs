using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>`apt remove` and `systemctl stop` on a host that serves.</summary>
[Collection(nameof(TwoSystemdHosts))]
public sealed class PackageRemovalTests(KeptCluster kept) : SharedClusterTest(kept, new UnitStack(), hosts: 2)
{
    [Theory]
    [InlineData("'microkernel*' mkctl")]
    [InlineData("microkernel-driver-heartbeat")]
    [InlineData("microkernel-driver-ocf")]
    public async Task Remove_OfWhatTheHostServesWith_MovesTheServiceAndFencesNobody(string packages)
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var other = cluster.Beside(first);

        await first.ShellAsync($"apt-get remove --yes {packages}", Cancellation);

        await cluster.Stack.ServingAsync(other: first);
        await cluster.AssertRunsOnlyOnAsync(other);
        await cluster.WaitForAsync(
            other.Name, status => status.Problems.Any(problem => problem.Code == "MK-NODE-LEFT"),
            $"{first.Name} has left in order");
        await first.ShellAsync(
            "apt-get install --yes --no-install-recommends microkernel; systemctl start microkernel-node",
            Cancellation);
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertUnhurtAsync(other, IsProbeWithoutDriver);
    }

    [Fact]
    public async Task Core_IsStopped_DrainsItsHostButNotWhenItIsRestarted()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var other = cluster.Beside(first);
        await first.ShellAsync("systemctl restart microkerneld", Cancellation);
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertRunsOnlyOnAsync(first);

        await first.ShellAsync("systemctl stop microkerneld", Cancellation);

        await cluster.Stack.ServingAsync(other: first);
        await cluster.WaitForAsync(
            other.Name, status => status.Problems.Any(problem => problem.Code == "MK-NODE-LEFT"),
            $"{first.Name} has left in order");
        await first.ShellAsync("systemctl start microkerneld", Cancellation);
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertUnhurtAsync(other, IsProbeWithoutDriver);
    }

    [Fact]
    public async Task Remove_OfAllSidecarsWhereTheHostCannotLeave_KeepsEveryDriver()
    {
        const string List = "ls /usr/lib/microkernel";
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var programs = await first.ShellAsync(List, Cancellation);
        await cluster.Admin.ShellAsync($"mkctl standby {cluster.Beside(first).Name} --wait");

        await first.ShellAsync("! apt-get remove --yes microkernel-sidecars", Cancellation);

        Assert.Equal(programs, await first.ShellAsync(List, Cancellation));
        await first.ShellAsync("apt-get install --yes --no-install-recommends microkernel", Cancellation);
        await cluster.Admin.ShellAsync($"mkctl unstandby {cluster.Beside(first).Name} --wait");
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertRunsOnlyOnAsync(first);
    }

    [Fact]
    public async Task Core_IsDisabledAtBoot_IsFoundByTheDrill()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var standby = cluster.Beside(first);
        await standby.ShellAsync("systemctl disable microkerneld", Cancellation);

        var finding = Assert.Single((await cluster.Workstation.DrillAsync(first)).Findings);

        Assert.Equal($"On {standby.Name}: systemctl enable microkerneld.service", finding.Remedy);
        await standby.ShellAsync("systemctl enable microkerneld", Cancellation);
        Assert.Empty((await cluster.Workstation.DrillAsync(first)).Findings);
    }

    [Fact]
    public async Task Remove_OfADriverThatNoResourceUses_LeavesTheServiceWhereItIs()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();

        await first.ShellAsync("apt-get install --yes microkernel-driver-xen", Cancellation);
        await cluster.WaitForAsync(first.Name, HasXen, "the core has met the driver");

        await first.ShellAsync("apt-get remove --yes microkernel-driver-xen", Cancellation);

        await cluster.WaitForAsync(first.Name, status => !HasXen(status), "the core has forgotten the driver");
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertRunsOnlyOnAsync(first);
        await cluster.AssertUnhurtAsync(first, IsProbeWithoutDriver);

        static bool HasXen(V1.GetStatusResponse status) =>
            status.Nodes.SelectMany(node => node.Drivers).Any(driver => driver.Name == "xen");
    }

    /// <summary>That is how the cluster learns that the resources of a removed driver cannot run there.</summary>
    private static bool IsProbeWithoutDriver(string message) =>
        message.StartsWith("probe", StringComparison.Ordinal)
        && message.Contains("no driver on", StringComparison.Ordinal);
}
