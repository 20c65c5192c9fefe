using System.Net;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>From two empty disks to a guest that migrates and fails over, or to a disk served by iSCSI.</summary>
public sealed class GuestTests : GuestTest
{
    [Fact(Explicit = true)]
    public Task KvmGuest_IsCreatedMigratedAndGrown_AndSurvivesAPowerCutWithEveryAcknowledgedWrite() =>
        LivesAsync(new MachineSpec(Data));

    [Fact(Explicit = true)]
    public Task XenGuest_IsCreatedMigratedAndGrown_AndSurvivesAPowerCutWithEveryAcknowledgedWrite() =>
        LivesAsync(new MachineSpec(Data) { HasXen = true });

    [Fact(Explicit = true)]
    public async Task Browser_CreatesAPoolAndAGuest_AndMigratesIt()
    {
        await ConsoleTests.BuildAsync();
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();

        await PlayAsync("guests", $"DISK={Data.Path}", $"IMAGE={LabPaths.OnHost(Image)}");

        // A guest that was restarted would be "booted".
        var state = await Cluster.RunAsync(await Cluster.WhereAsync("shop"), "virsh domstate --reason shop");
        Assert.Matches(@"running \((migrated|unpaused)\)", state);
    }

    [Fact(Explicit = true)]
    public async Task Browser_CreatesAnIscsiAppliance_ToWhichAnInitiatorWrites()
    {
        const string Target = "--mode node --targetname iqn.2026-01.invalid.microkernel:files --portal 10.1.4.150";
        var leg = new DiskSpec("DATA", 36);
        var initiators = string.Join(',', MachineStack.Both.Select(node => $"iqn.2026-01.org.example:host-{node}"));
        await ConsoleTests.BuildAsync();
        await FormAsync(new MachineSpec(leg), ClusterPrograms.IscsiDriver, ClusterPrograms.MdDriver);
        await Cluster.RunOnBothAsync("modprobe iscsi_tcp && iscsid");

        await PlayAsync("appliance", $"DISK={leg.Path}", $"INITIATORS={initiators}");

        var server = await Cluster.WhereAsync("files-target");
        await Cluster.RunAsync(MachineStack.Other(server), $"""
            iscsiadm {Target} --op new
            iscsiadm {Target} --login
            until [ -e /dev/disk/by-path/*files-lun-1 ]; do sleep 1; done
            echo written | dd of="$(echo /dev/disk/by-path/*files-lun-1)" bs=4096 oflag=direct conv=sync,nocreat,fsync
            """);
        var block = await Cluster.RunAsync(server, "dd if=/dev/md_files bs=4096 count=1 iflag=direct status=none");
        Assert.StartsWith("written\n", block, StringComparison.Ordinal);
    }

    [Fact(Explicit = true)]
    public async Task PowerCut_WhileTheImageIsCopied_TheCopyIsRepeatedAndTheGuestBoots()
    {
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await HoldAfterAsync("n1", "qemu-img", "convert*", CreateGuest);
        // As if these blocks had not been copied yet.
        await Cluster.RunAsync("n1", "dd if=/dev/zero of=/dev/mk_fast/web-disk0 bs=1M count=4 conv=nocreat,fsync");

        await PowerCycleAsync("n1");

        await InSyncAsync("web-disk0");
        await Cluster.WhereAsync("web");
        await OpenConsoleAsync("");
        await ShowsAsync("size=24M name=web");
    }

    private async Task LivesAsync(MachineSpec machine)
    {
        await FormAsync(machine, ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await BootsFromAnImageAsync();
        await MigratesAndGrowsAsync();
        await SurvivesItsHostAsync();
        await ReturnsToThatHostAsync();
    }

    private async Task PlayAsync(string file, params string[] variables)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var port = TestPorts.Reserve();
        var proxy = new Proxy(Cluster.Lab.RelaySocket)
            .ServeAsync(port, IPEndPoint.Parse($"10.1.4.3:{CoreConfiguration.ApiPort}"), end.Token);
        var token = await MkctlAsync("token create --role admin --name browser --output name");

        await ConsoleTests.PlayAsync(
            file, [$"CONSOLE_PORTS=witness={port}", $"CONSOLE_ADMIN={token.Trim()}", .. variables]);

        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => proxy);
    }

    private async Task BootsFromAnImageAsync()
    {
        await Cluster.RunAsync(CoreConfiguration.Witness, "echo mine >/run/user-data");

        await MkctlAsync($"{CreateGuest} --user-data /run/user-data");

        await OpenConsoleAsync("");
        await ShowsAsync("size=24M name=web data=mine");
    }

    private async Task MigratesAndGrowsAsync()
    {
        var first = await Cluster.WhereAsync("web");
        var second = MachineStack.Other(first);

        await MkctlAsync($"move web {second} --wait");

        await OpenConsoleAsync("hello");
        await ShowsAsync("heard=hello");
        Assert.Equal(1, Last("boots"));
        await Cluster.RunAsync(second, "[ $(drbdadm role web-disk0) = Primary/Secondary ]; ping -c 1 -w 60 10.9.0.2");
        await Cluster.RunOnBothAsync("! drbdsetup show web-disk0 | grep allow-two-primaries");

        await MkctlAsync("volume grow web-disk0 32M");
        await ShowsAsync("size=32M");
    }

    private async Task ReturnsToThatHostAsync()
    {
        var node = await Cluster.WhereAsync("web");
        await Cluster.Lab[MachineStack.Other(node)].TurnOnAsync(Cancellation);
        await InSyncAsync("web-disk0");
        await Cluster.OnBothAsync("libvirt");

        await MkctlAsync("move web --wait");

        await OpenConsoleAsync("back");
        await ShowsAsync("heard=back");
        Assert.Equal(2, Last("boots"));
    }

    private async Task SurvivesItsHostAsync()
    {
        var node = await Cluster.WhereAsync("web");

        await Cluster.Lab[node].KillAsync(Cancellation);

        await Cluster.WhereAsync("web", notOn: node);
        var acknowledged = Last("written");
        await OpenConsoleAsync("");
        await ShowsAsync("boots=2");
        Assert.InRange(Last("found"), acknowledged, acknowledged + 2);
    }
}
