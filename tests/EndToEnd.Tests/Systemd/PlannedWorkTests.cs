using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd.Tests.Systemd;

[Collection(nameof(TwoSystemdHosts))]
public sealed class PlannedWorkOnTwoHostsTests(KeptCluster kept) : PlannedWorkTests(kept, hosts: 2);

public sealed class PlannedWorkOnThreeHostsTests(KeptCluster kept) : PlannedWorkTests(kept, hosts: 3), IClassFixture<KeptCluster>;

/// <summary>What administrators do every month, to an address with a unit: no fence, no failed stop, no lost write.</summary>
public abstract class PlannedWorkTests(KeptCluster kept, int hosts) : SharedClusterTest(kept, hosts)
{
    [Fact]
    public async Task Reboot_OfTheServingHost_MovesTheServiceAndRejoins()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.ServingAsync();

        await first.RebootAsync(Cancellation);

        Assert.Equal(SystemdHost.Reboot, first.BootEnds[^1]);
        await cluster.WaitUntilWholeAsync();
        var next = await cluster.ServingAsync();
        await cluster.AssertRunsOnlyOnAsync(next);
        await cluster.AssertUnhurtAsync(next);
    }

    [Fact]
    public async Task Standby_OfTheServingHost_EndsWhenTheServiceHasLeft()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.ServingAsync();

        await first.ShellAsync($"mkctl standby {first.Name} --wait", Cancellation);

        await cluster.AssertRunsOnlyOnAsync(await cluster.ServingAsync(other: first));
        await first.ShellAsync($"mkctl unstandby {first.Name} --wait", Cancellation);
        await cluster.AssertUnhurtAsync(first);
    }

    [Fact]
    public async Task Move_ToAnotherHost_EndsWhenTheServiceRunsThere()
    {
        var cluster = await TakeClusterAsync();
        var other = cluster.Beside(await cluster.ServingAsync());

        await other.ShellAsync($"mkctl move site --to {other.Name} --wait", Cancellation);

        await cluster.AssertRunsOnlyOnAsync(other);
        Assert.Equal(other, await cluster.ServingAsync());
        await cluster.AssertUnhurtAsync(other);
    }

    [Fact]
    public async Task Maintenance_WithTheUnitRestartedByHand_CountsNoFailure()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.ServingAsync();

        await first.ShellAsync("mkctl maintenance on site; systemctl restart counter; mkctl maintenance off site", Cancellation);

        await cluster.WaitUntilWholeAsync();
        Assert.Equal(first, await cluster.ServingAsync());
        await cluster.AssertRunsOnlyOnAsync(first);
        await cluster.AssertUnhurtAsync(first);
    }

    [Fact]
    public async Task Delete_OfTheRunningService_StopsItInOrder()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.ServingAsync();

        await first.ShellAsync("mkctl delete group site; mkctl delete resource counter address", Cancellation);

        await SystemdCluster.WaitForAsync(first, status => status is { Resources.Count: 0, Transition: null }, "no resources");
        await cluster.AssertRunsOnlyOnAsync(null);
        await cluster.CreateServiceAsync();
        await cluster.AssertUnhurtAsync(await cluster.ServingAsync());
    }

    [Fact]
    public async Task PowerOff_OfOneHostAfterTheOther_StopsTheServiceInOrder()
    {
        var cluster = await TakeClusterAsync();

        foreach (var host in cluster.Hosts) await host.PowerOffAsync(Cancellation);
        await Task.WhenAll(cluster.Hosts.Select(host => host.TurnOnAsync(Cancellation)));

        await cluster.WaitUntilWholeAsync();
        var serving = await cluster.ServingAsync();
        Assert.All(cluster.Hosts, host => Assert.Equal(SystemdHost.PowerOff, host.BootEnds[^1]));
        await cluster.AssertRunsOnlyOnAsync(serving);
        await cluster.AssertUnhurtAsync(serving);
    }
}
