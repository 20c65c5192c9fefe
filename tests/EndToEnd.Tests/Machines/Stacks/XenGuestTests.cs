using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Network;
using Microkernel.EndToEnd.Tests.Monitoring;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>The guest of <c>samples/stacks/dual-primary.yaml</c> and <c>guest.yaml</c> on two hosts with Xen.</summary>
public sealed class XenGuestTests : StackTest
{
    private const string Address = "10.1.4.160";

    private const string TooLarge = """
        kind: Resource
        metadata: { name: large }
        spec: { agent: "xen:domain", parameters: { config: /etc/xen/guest, name: large, memory: 8G } }
        """;

    private const string LessMemoryAndOneMoreProcessor = """
        kind: Resource
        metadata: { name: guest }
        spec: { agent: "xen:domain", allowMigrate: true, parameters: { config: /etc/xen/guest, memory: 96M, vcpus: "2" } }
        """;

    [Fact(Explicit = true)]
    public Task PvhGuest_MovesAtStandby_AndRestartsWithItsDiskAfterAPowerCut() => MoveAndCutPowerAsync("pvh");

    [Fact(Explicit = true)]
    public Task HvmGuest_MovesAtStandby_AndRestartsWithItsDiskAfterAPowerCut() => MoveAndCutPowerAsync("hvm");

    /// <summary>
    /// Debian's Xen cannot copy the memory of a pv guest while it runs: it is saved here and restored there.
    /// </summary>
    [Fact(Explicit = true)]
    public Task PvGuest_MovesAtStandby_AndRestartsWithItsDiskAfterAPowerCut() => MoveAndCutPowerAsync("pv");

    [Fact(Explicit = true)]
    public async Task Guest_RunsOnWithOtherMemoryAndProcessors_AndIsStartedAgainWhenItCrashes_WhichFiresTheAlert()
    {
        await using var cluster = await StartGuestAsync("pvh");
        using var prometheus = await PrometheusServer.StartAsync(
            cluster, CoreConfiguration.Witness, secondsBetween: 3);
        var guest = new XenGuest(cluster.Lab[CoreConfiguration.Witness], Address);
        var host = await cluster.WhereAsync("guest");
        var boot = await guest.BootAsync();

        await cluster.Admin.ApplyAsync(LessMemoryAndOneMoreProcessor);

        await EventuallyAsync(
            async () => await cluster.RunAsync(host, "xl list guest | awk 'END { print $3, $4 }'") == "96 2\n",
            "96 MiB and two processors");
        Assert.Equal(boot, await guest.BootAsync());

        await cluster.RunAsync(host, "xl sysrq guest c");

        await prometheus.FiresAsync("DomainCrashed");
        // The alert can fire before the core knows of the crash, while the status still shows the first start.
        await cluster.WaitForAsync(
            s => s.Resources.Single(r => r.Name == "guest") is { State: V1.RunState.Started, Failures.Count: > 0 },
            "the guest started again after its failure");
        Assert.NotEqual(boot, await guest.BootAsync());
    }

    [Fact(Explicit = true)]
    public async Task Guest_ThatNoHostHasMemoryFor_IsNotTriedAndSaysWhatIsFree()
    {
        await using var cluster = await TestCluster.StartAsync(
            await BuildPairAsync(withXen: true), new MachineStack(ClusterPrograms.XenDriver));
        await XenGuest.InstallAsync(cluster, "pvh", Address, "/dev/null");

        await cluster.Admin.ApplyAsync(TooLarge);

        var status = await cluster.WaitForAsync(
            s => s.Resources.Single().Reason.Contains("no room for 8192 xen-memory", StringComparison.Ordinal),
            "no host has room for it");
        Assert.Empty(status.Resources.Single().Failures);
        TestContext.Current.TestOutputHelper?.WriteLine(status.Resources.Single().Reason);
    }

    private static async Task MoveAndCutPowerAsync(string type)
    {
        await using var cluster = await StartGuestAsync(type);
        var witness = cluster[CoreConfiguration.Witness];
        var guest = new XenGuest(witness.Host, Address);
        var first = await cluster.WhereAsync("guest");
        var boot = await guest.BootAsync();
        var ping = new PingLog(witness.Host, Address, intervalMs: 500);
        await ping.StartAsync();

        (await witness.MkctlAsync("standby", first)).EnsureSuccess();

        var second = await cluster.WhereAsync("guest", notOn: first);
        Assert.Equal(boot, await guest.BootAsync());
        TestContext.Current.TestOutputHelper?.WriteLine(await ping.StopAsync(Cancellation));

        (await witness.MkctlAsync("unstandby", first)).EnsureSuccess();
        await cluster.BothPromotedAsync();
        var written = await guest.WrittenAsync();
        await cluster.Lab[second].KillAsync(Cancellation);

        Assert.Equal(first, await cluster.WhereAsync("guest", notOn: second));
        Assert.NotEqual(boot, await guest.BootAsync());
        Assert.InRange(await guest.FoundAsync(), written, int.MaxValue);
    }

    /// <summary>Forms two hosts with Xen, on which a guest runs whose disk is promoted on both.</summary>
    private static async Task<Cluster> StartGuestAsync(string type)
    {
        var cluster = await TestCluster.StartAsync(
            await BuildPairAsync(withXen: true),
            new MachineStack(ClusterPrograms.DrbdDriver, ClusterPrograms.BondingDriver, ClusterPrograms.XenDriver));
        await XenGuest.InstallAsync(cluster, type, Address, "/dev/drbd0");
        await cluster.Admin.DoAsync("set", "cluster", "spec.operationTimeout=8m");
        await cluster.ApplySampleAsync("dual-primary.yaml");
        await cluster.ApplySampleAsync("guest.yaml");
        await cluster.BothPromotedAsync();
        return cluster;
    }
}
