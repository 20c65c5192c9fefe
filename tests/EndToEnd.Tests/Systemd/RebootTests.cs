using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>The one story on hosts with systemd that every run of the tests has.</summary>
public sealed class RebootTests : LabTest
{
    [Fact]
    public async Task Reboot_OfTheHostThatRunsAUnit_FencesNobody()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var first = await cluster.Stack.ServingAsync();

        await first.RebootAsync(Cancellation);

        Assert.Equal([SystemdHost.Reboot], first.BootEnds);
        await cluster.WaitUntilWholeAsync();
        await cluster.AssertUnhurtAsync(await cluster.Stack.ServingAsync());
    }
}
