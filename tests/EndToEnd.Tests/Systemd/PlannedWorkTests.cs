using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

public sealed class UnitOnTwoHostsTests(KeptCluster kept) : PlannedWorkTests(kept, new UnitStack(), hosts: 2);

public sealed class UnitOnThreeHostsTests(KeptCluster kept) : PlannedWorkTests(kept, new UnitStack(), hosts: 3);

public sealed class PostgresOnTwoHostsTests(KeptCluster kept) : PlannedWorkTests(kept, new PostgresStack(), hosts: 2);

public sealed class PostgresOnThreeHostsTests(KeptCluster kept) : PlannedWorkTests(kept, new PostgresStack(), hosts: 3);

public sealed class FileSystemOnTwoHostsTests(KeptCluster kept)
    : PlannedWorkTests(kept, new FileSystemStack(), hosts: 2);

public sealed class FileSystemOnThreeHostsTests(KeptCluster kept)
    : PlannedWorkTests(kept, new FileSystemStack(), hosts: 3);

public sealed class GuestOnTwoHostsTests(KeptCluster kept) : PlannedWorkTests(kept, new GuestStack(), hosts: 2);

/// <summary>
/// What administrators do every month, to one cluster of each stack and size in turn: no fence, no failed stop, no lost
/// write, and a true status afterwards. Each test prints the longest outage that its client saw.
/// </summary>
public abstract class PlannedWorkTests(KeptCluster kept, ServiceStack stack, int hosts)
    : SharedClusterTest(kept, stack, hosts), IClassFixture<KeptCluster>
{
    /// <summary>More than twice the time that a cluster waits for a node that it has not seen.</summary>
    private static readonly TimeSpan LateBoot = TimeSpan.FromSeconds(22);

    [Fact(Explicit = true)]
    public Task Reboot_OfTheServingHost_MovesTheServiceAndRejoins() => HurtsNothingAsync(async (cluster, first) =>
    {
        await first.RebootAsync(Cancellation);

        Assert.Equal(SystemdHost.Reboot, first.BootEnds[^1]);
        await cluster.Stack.ServingAsync(other: first);
    });

    [Fact(Explicit = true)]
    public Task Standby_OfTheServingHost_EndsWhenTheServiceHasLeft() => HurtsNothingAsync(async (cluster, first) =>
    {
        await cluster.Admin.ShellAsync($"mkctl standby {first.Name} --wait");

        Assert.Empty(await cluster.Stack.LookAsync(first));
        await cluster.Stack.ServingAsync(other: first);
        await cluster.Admin.ShellAsync($"mkctl unstandby {first.Name}");
    });

    [Fact(Explicit = true)]
    public Task NodeDown_OfTheServingHost_EndsWhenTheServiceHasLeft() => HurtsNothingAsync(async (cluster, first) =>
    {
        await cluster.Admin.ShellAsync($"mkctl node down {first.Name} --wait");

        Assert.Empty(await cluster.Stack.LookAsync(first));
        await cluster.Stack.ServingAsync(other: first);
        await cluster.Admin.ShellAsync($"mkctl node up {first.Name}");
    });

    [Fact(Explicit = true)]
    public Task Switchover_ToAnotherHost_EndsWhenTheServiceRunsThere() => HurtsNothingAsync(async (cluster, first) =>
    {
        var other = cluster.Beside(first);

        await cluster.Admin.ShellAsync($"mkctl move {cluster.Stack.Service} --to {other.Name} --wait");

        Assert.Contains(await cluster.Stack.LookAsync(other), one => one.Promoted
            || one.Resource == cluster.Stack.Parts[^1].Resource);
        Assert.Equal(other, await cluster.Stack.SettleAsync());
    });

    [Fact(Explicit = true)]
    public Task Maintenance_WithARestartByHand_CountsNoFailure() => HurtsNothingAsync(async (cluster, first) =>
    {
        await cluster.Admin.ShellAsync("mkctl maintenance on");
        await first.ShellAsync(cluster.Stack.RestartByHand, Cancellation);
        await cluster.Admin.ShellAsync("mkctl maintenance off");

        Assert.Equal(first, await cluster.Stack.SettleAsync());
    });

    [Fact(Explicit = true)]
    public Task Delete_OfTheRunningService_StopsItInOrder() => HurtsNothingAsync(async (cluster, first) =>
    {
        await cluster.Admin.ApplyAsync(cluster.Stack.Manifests);

        await cluster.Admin.ShellAsync("mkctl delete -f manifests.yaml");

        await cluster.WaitForAsync(
            first.Name, status => status is { Resources.Count: 0, Transition: null }, "no resources");
        await cluster.AssertRunsOnlyOnAsync(null);
        await cluster.Admin.ApplyAsync(cluster.Stack.Manifests);
    });

    [Fact(Explicit = true)]
    public Task Replace_OfTheServingHost_GivesItsPlaceToANewMachine() => HurtsNothingAsync(async (cluster, first) =>
    {
        await first.PowerOffAsync(Cancellation);
        await cluster.Stack.ServingAsync(other: first);
        first.ReplaceDisks();
        await first.TurnOnAsync(Cancellation);
        await cluster.Stack.InstallAsync(first);

        await cluster.Admin.ShellAsync("rm -f join; mkfifo join");
        var replacing = cluster.Admin.ShellAsync($"mkctl node replace {first.Name} >join");
        var join = await cluster.Admin.ShellAsync("head -n 1 join");
        if (join.Length > 0)
        {
            await cluster.EnterAsync(first, join);
        }

        await replacing;

        Assert.Contains($"bmc-{first.Name}", await cluster.Admin.ShellAsync(
            "mkctl get fencinglevel -o yaml"), StringComparison.Ordinal);
    });

    [Fact(Explicit = true)]
    public Task ClusterStop_ThenStart_StopsEverythingAndBringsItBack() => HurtsNothingAsync(async (cluster, _) =>
    {
        await cluster.Admin.ShellAsync("mkctl cluster stop --wait");

        await cluster.AssertRunsOnlyOnAsync(null);
        await cluster.Admin.ShellAsync("mkctl cluster start --wait");
    });

    [Fact(Explicit = true)]
    public Task PowerOff_OfAllWithTheServingHostLastOffAndLateBack_StopsTheServiceInOrder() =>
        HurtsNothingAsync(async (cluster, last) =>
        {
            var others = cluster.Hosts.Where(host => host != last).ToList();

            foreach (var host in others.Append(last))
            {
                await host.PowerOffAsync(Cancellation);
            }

            await Task.WhenAll(others.Select(host => host.TurnOnAsync(Cancellation)));
            await cluster.WaitForAsync(others[0].Name, status => status.Quorate || others.Count == 1, "the others up");
            await Task.Delay(LateBoot, Cancellation);
            await last.TurnOnAsync(Cancellation);

            Assert.All(cluster.Hosts, host => Assert.Equal(SystemdHost.PowerOff, host.BootEnds[^1]));
        });

    private async Task HurtsNothingAsync(Func<TestCluster<ServiceStack>, SystemdHost, Task> work)
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var began = Stopwatch.GetTimestamp();

        await work(cluster, first);

        var serving = await cluster.Stack.SettleAsync();
        await cluster.AssertRunsOnlyOnAsync(serving);
        await cluster.AssertUnhurtAsync(serving);
        await cluster.WaitForAsync(
            serving.Name,
            status => status.Resources.All(one => one.Failures.Count == 0)
                && status.Problems.All(one => one.Severity != Severity.Critical),
            "no failure and no critical problem");
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"outage: {cluster.Stack.OutageSince(began).TotalSeconds:0.0} s");
    }
}
