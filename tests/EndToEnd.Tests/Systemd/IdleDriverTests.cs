using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>Drivers that nothing needs, under their units.</summary>
public sealed class IdleDriverTests : LabTest
{
    private const string Unit = "microkernel-driver-ocf";

    [Fact]
    public async Task Driver_ThatNothingNeeds_IsIdleUntilAResourceIsDeclared_AndSystemdSeesNoEnd()
    {
        await using var cluster = await TestCluster.BootAsync(new UnitStack(), hosts: 1);
        var host = cluster.Hosts[0];
        await cluster.Stack.InstallAsync(host);
        await cluster.EnterAsync(host, "mkctl init idle");
        var process = await ShowAsync("MainPID");

        await Eventually.TrueAsync(async () => await ProgramAsync() == "sh", "the driver is idle", seconds: 120);
        Assert.Equal(("active", "0"), (await ShowAsync("ActiveState"), await ShowAsync("WatchdogUSec")));

        var created = await host.ShellAsync("mkctl create resource d ocf:heartbeat:Dummy --wait 2>&1", Cancellation);

        Assert.DoesNotContain("not asked", created, StringComparison.Ordinal);
        await host.ShellAsync("ls /run/resource-agents/Dummy-d.state", Cancellation);
        Assert.NotEqual("sh", await ProgramAsync());
        Assert.Equal(
            (process, "0", "30s"),
            (await ShowAsync("MainPID"), await ShowAsync("NRestarts"), await ShowAsync("WatchdogUSec")));

        Task<string> ShowAsync(string property) =>
            host.ShellAsync($"systemctl show --value --property {property} {Unit}", Cancellation);

        Task<string> ProgramAsync() => host.ShellAsync($"cat /proc/{process}/comm", Cancellation);
    }
}
