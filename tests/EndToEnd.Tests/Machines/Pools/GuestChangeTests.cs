using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Tests;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>The other ways to get a KVM guest, and what happens to it later.</summary>
[Expects(Harm.Fencing)]
public sealed class GuestChangeTests : GuestTest
{
    [Fact(Explicit = true)]
    public async Task Guests_FromACdAndFromLibvirt_AreChangedAndSurviveABrokenMigration()
    {
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await BootsFromACdAsync();
        await IsAdoptedAsync();
        await RefusedAsync("create resource twin libvirt:domain memory=128M volumes=new-disk0,web-disk0", "volume too");
        await GetsMoreHardwareAsync();
        await SurvivesABrokenMigrationAsync();
        await MigratesInARollingMaintenanceAsync();
        await SurvivesACutBetweenTwoPrimariesAsync();
    }

    private async Task MigratesInARollingMaintenanceAsync()
    {
        var source = await Cluster.WhereAsync("web");
        var destination = MachineStack.Other(source);
        var boots = Last("boots");
        await Cluster.RunAsync(source, "virsh migrate-setspeed web 1000");
        await MkctlAsync($"standby {destination} --wait");

        await MkctlAsync($"unstandby {destination}");
        await MkctlAsync($"standby {source} --wait");

        Assert.Equal(destination, await Cluster.WhereAsync("web"));
        await OpenConsoleAsync("");
        await KeepsWritingAsync();
        Assert.Equal(boots, Last("boots"));
        await MkctlAsync($"unstandby {source}");
        await InSyncAsync("web-disk0");
        await InSyncAsync("web-disk1");
    }

    private async Task SurvivesACutBetweenTwoPrimariesAsync()
    {
        var source = await BeginSlowMigrationAsync();

        await Cluster.RunAsync(source, "ss --kill --tcp state established '( sport = :17001 or dport = :17001 )'");

        var status = await Cluster.WaitForAsync(s => s.Nodes.Any(IsOff), "one host is fenced");
        var loser = status.Nodes.Single(IsOff).Name;
        await Cluster.RunAsync(MachineStack.Other(loser), "touch /run/survivor");
        await Cluster.Lab[loser].TurnOnAsync(Cancellation);
        await InSyncAsync("web-disk0");
        await Cluster.RunAsync(MachineStack.Other(loser), "test -e /run/survivor");
        await OpenConsoleAsync("");
        await KeepsWritingAsync();

        static bool IsOff(V1.NodeStatus node) => node.State == V1.NodeState.Offline;
    }

    private async Task KeepsWritingAsync()
    {
        var written = Last("written");
        await EventuallyAsync(() => Task.FromResult(Last("written") > written + 1), "the guest keeps writing");
    }

    /// <summary>Returns its source.</summary>
    private async Task<string> BeginSlowMigrationAsync()
    {
        var source = await Cluster.WhereAsync("web");
        await Cluster.RunAsync(source, "virsh migrate-setspeed web 1");
        await MkctlAsync($"move web {MachineStack.Other(source)}");
        await Cluster.RunAsync(source, "until virsh domjobinfo web | grep 'Memory processed'; do sleep 3; done");
        return source;
    }

    private async Task BootsFromACdAsync()
    {
        await MkctlAsync(
            $"create vm new --memory 128M --disk fast:24M --iso {LabPaths.OnHost(Image)}.iso --cpu-model qemu64");
        await OpenConsoleAsync("", "new");
        await ShowsAsync("name=new");

        await MkctlAsync("vm delete new");

        Assert.Contains("new-disk0", await MkctlAsync("volume list"), StringComparison.Ordinal);
    }

    private async Task IsAdoptedAsync()
    {
        var definition = await Cluster.RunAsync("n2", $"""
            cp {LabPaths.OnHost(Image)} /srv/web.qcow2
            virsh -q 'define /dev/stdin; dumpxml web; undefine web' <<END
            <domain type="kvm">
              <name>web</name><memory unit="MiB">128</memory><os><type>hvm</type></os><cpu><model>qemu64</model></cpu>
              <devices>
                <disk type="file"><driver type="qcow2"/><source file="/srv/web.qcow2"/><target dev="vda"/></disk>
                <interface type="bridge">
                  <mac address="52:54:00:00:00:07"/><source bridge="br0"/><model type="virtio"/>
                </interface>
              </devices>
            </domain>
            END
            """);
        await File.WriteAllTextAsync(
            Path.Combine(Cluster.Lab[CoreConfiguration.Witness].Home, "web.xml"), definition, Cancellation);

        await MkctlAsync("vm adopt /run/host/web.xml --pool fast --from n2");

        await OpenConsoleAsync("");
        await ShowsAsync("name=web");
        await Cluster.RunAsync(
            await Cluster.WhereAsync("web"), "ping -c 1 -w 60 10.9.0.2; ip neighbour | grep 52:54:00:00:00:07");
    }

    private async Task GetsMoreHardwareAsync()
    {
        var memory = Last("memory");
        await RefusedAsync("set web memory=1T --force", "could not run web");
        await RefusedAsync("set web memory=160M", "would restart web");

        await MkctlAsync("disable web --wait");
        await MkctlAsync("vm add-disk web fast:8M");
        await MkctlAsync("set web memory=160M cpus=2");
        await MkctlAsync("enable web --wait");

        await OpenConsoleAsync("");
        await ShowsAsync("cpus=2 disks=2");
        Assert.InRange(Last("memory"), memory + 24, memory + 32);
    }

    private async Task SurvivesABrokenMigrationAsync()
    {
        var destination = MachineStack.Other(await BeginSlowMigrationAsync());

        await Cluster.Lab[destination].KillAsync(Cancellation);

        await Cluster.WaitForAsync(
            s => s.Transition is null && s.Nodes.Single(n => n.Name == destination).State == V1.NodeState.Offline,
            "the migration is given up");
        await KeepsWritingAsync();
        await Cluster.Lab[destination].TurnOnAsync(Cancellation);
        await InSyncAsync("web-disk0");
        await InSyncAsync("web-disk1");
        await Cluster.RunOnBothAsync("! drbdsetup show | grep allow-two-primaries");
    }
}
