using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>With Xen, libvirt does not recover from a lost connection on either host.</summary>
[Expects(Harm.Fencing)]
public sealed class BrokenXenMigrationTests : GuestTest
{
    [Fact(Explicit = true)]
    public async Task Guest_StaysAfterACutOrAHang_AndStartsOnTheDestinationWhenTheSourceIsLost()
    {
        await FormAsync(new MachineSpec(Data) { HasXen = true }, ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await MkctlAsync(CreateGuest);
        await InSyncAsync("web-disk0");
        var source = await Cluster.WhereAsync("web");
        var destination = MachineStack.Other(source);

        await StaysAfterAsync(source, () => Cluster.RunAsync(source, "ss --kill --tcp dport = :7420"));
        await StaysAfterAsync(source, () => Cluster.RunAsync(destination, "pkill -STOP '^(libvirtd|libxl-save)'"));
        await Cluster.RunAsync(destination, "pkill -KILL libxl-save || true");
        await MigratesAtTheNextAttemptAsync(destination);
        await StartsOnTheDestinationAsync(destination);
    }

    private async Task StaysAfterAsync(string source, Func<Task> fault)
    {
        var domain = await Cluster.RunAsync(source, "xl domid web");
        await Cluster.RunOnBothAsync("touch /run/not-fenced");
        await BeginMigrationAsync(source);
        // Otherwise the cluster would complete the move by a restart.
        await MkctlAsync("cancel web");

        await fault();
        await Cluster.RunAsync(source, "pkill -CONT libxl-save");

        await RestsAsync(failures: 1);
        await Cluster.RunOnBothAsync(
            "while drbdsetup show | grep allow-two-primaries; do sleep 3; done; test -e /run/not-fenced");
        Assert.Equal(domain, await Cluster.RunAsync(source, "xl domid web"));
        await MkctlAsync("cleanup web");
        await RestsAsync(failures: 0);
    }

    private async Task MigratesAtTheNextAttemptAsync(string destination)
    {
        var daemon = await Cluster.RunAsync(destination, "cat /run/libvirtd.pid");

        await MkctlAsync($"move web {destination} --wait");

        await Cluster.RunAsync(destination, "virsh domstate --reason web | grep -E 'running .(migrated|unpaused)'");
        // The cluster repeats a migration in which the daemon has hung.
        Assert.Equal(daemon, await Cluster.RunAsync(destination, "cat /run/libvirtd.pid"));
    }

    private async Task StartsOnTheDestinationAsync(string source)
    {
        await BeginMigrationAsync(source);

        await Cluster.Lab[source].KillAsync(Cancellation);

        await Cluster.RunAsync(
            await Cluster.WhereAsync("web", notOn: source), "virsh domstate --reason web | grep 'running (booted)'");
    }

    private Task<V1.GetStatusResponse> RestsAsync(int failures) => Cluster.WaitForAsync(
        s => s.Transition is null
            && s.Resources.Single(r => r.Name == "web") is { State: V1.RunState.Started } web
            && web.Failures.Count == failures,
        $"web runs, with {failures} failures");

    private async Task BeginMigrationAsync(string source)
    {
        await MkctlAsync($"move web {MachineStack.Other(source)}");
        await Cluster.RunAsync(source, "until pkill -STOP libxl-save; do sleep 0.5; done");
    }
}
