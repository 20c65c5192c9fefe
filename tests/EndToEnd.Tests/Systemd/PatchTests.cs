using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>The drill as the package <c>microkernel</c> brings it.</summary>
public sealed class PatchTests : LabTest
{
    [Fact]
    public async Task Patch_BegunOnAHostAfterItsUnitWasRepaired_RebootsBothAndFencesNobody()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var serving = await cluster.Stack.ServingAsync();
        var spare = cluster.Beside(serving);
        await cluster.WaitForAsync(
            serving.Name, status => status.Drill?.Summary == "no obstacle found, but a power cut needs a person",
            "a drill without findings");

        await spare.ShellAsync("mv /usr/local/bin/counter /root", Cancellation);
        Assert.Contains(
            "/usr/local/bin/counter, which counter starts, is missing", await ObstacleAsync(),
            StringComparison.Ordinal);
        await spare.ShellAsync(
            "mv /root/counter /usr/local/bin; mv /etc/systemd/system/counter.service /root; systemctl mask counter",
            Cancellation);
        Assert.Contains("the unit counter is masked", await ObstacleAsync(), StringComparison.Ordinal);
        await spare.ShellAsync(
            "systemctl unmask counter; mv /root/counter.service /etc/systemd/system; systemctl daemon-reload",
            Cancellation);

        await serving.ShellAsync(
            "systemd-run mkctl node patch --yes -- sh -c 'systemctl restart microkernel-drill && ! systemctl is-active counter && touch /root/patched'",
            Cancellation);

        await Eventually.TrueAsync(
            () => serving.BootEnds.Count > 0, "the reboot of the host that mkctl runs on", seconds: 240);
        await cluster.WaitUntilWholeAsync();
        Assert.All(cluster.Hosts, host => Assert.Equal([SystemdHost.Reboot], host.BootEnds));
        foreach (var host in cluster.Hosts)
        {
            await host.ShellAsync("test -e /root/patched", Cancellation);
        }

        await cluster.AssertUnhurtAsync(await cluster.Stack.ServingAsync());

        async Task<string> ObstacleAsync() =>
            Assert.Single(
                DrillReport.Parser.ParseJson(await cluster.Admin.ShellAsync("mkctl drill -o json")).Findings).Message;
    }
}
