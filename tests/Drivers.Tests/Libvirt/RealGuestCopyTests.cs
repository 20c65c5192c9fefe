using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>Exports, foreign devices and added disks, with the real libvirt and QEMU.</summary>
public sealed class RealGuestCopyTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    private const string Export = "command=admin-export";

    [Fact]
    public async Task Export_ServesOneMomentWhileTheGuestWrites_UntilItsCopyIsComplete()
    {
        var guest = await host.StartAsync("moment", LibvirtHost.Deaf, "shutdown-timeout=1s", "disk-buses=sata");
        var image = GuestExports.PathOf("first", "moment");

        await host.DoAsync(guest, ResourceAction.Notify, 60, Export, "id=first");

        await host.ReportsAsync("export:moment", "first open");
        await host.RunAsync($$"""
            copy() { qemu-img convert -f raw "$(cut -d' ' -f2- {{image}})" $1; }
            look() { dd if=moment.copy bs=4k count=1 iflag=direct status=none | cksum; }
            copy early; before=$(look); while [ "$(look)" = "$before" ]; do sleep 0.1; done
            copy late; cmp early late; cmp -i 4096 late moment.copy
            """);
        Assert.Matches("under way", (await host.DoAsync(guest, ResourceAction.Notify, 60, Export, "id=other")).Reason);
        host.Core.Facts = new()
        {
            Hosts = { new HostFacts { Name = "n1", Attributes = { ["volume:copy"] = "8 Secondary complete" } } },
            Resources = { new ResourceFacts { Name = "copy", Parameters = { ["image"] = image } } },
        };
        await host.ReportsAsync("export:moment", "first done");
        await host.RunAsync($"virsh domjobinfo moment | grep None; [ ! -e {image} ]");

        await host.DoAsync(guest, ResourceAction.Notify, 60, Export, "id=second");
        await host.ReportsAsync("export:moment", "second open");
        await host.DoAsync(guest, ResourceAction.Stop);
        await host.ReportsAsync("export:moment", "second failed");
    }

    [Theory]
    [InlineData("pc", "sata", "e1000e", "ide-hd.*sata0")]
    [InlineData("q35", "sata", "vmxnet3", "ide-hd.*sata1")]
    [InlineData("pc", "ide", "rtl8139", "ide-hd.*ide.0")]
    [InlineData("q35", "scsi", "e1000", "scsi-hd")]
    public async Task Guest_BootsWithTheDevicesAndUuidThatItHad(string machine, string bus, string card, string disk)
    {
        LibvirtHost.SkipUnlessPossible();
        var (name, id) = ($"{machine}-{bus}", Guid.NewGuid());
        await host.RunAsync($"ip link add {name} up type bridge");

        var guest = await host.StartAsync(
            name, LibvirtHost.Obedient, $"machine={machine}", $"disk-buses={bus}", $"bridges={name}",
            $"card-models={card}", $"system-uuid={id}", "cloud-init=false", "profile=windows");

        var line = await host.RunAsync($"pgrep -af guest=[{name[0]}]{name[1..]}");
        Assert.Matches($"{disk}.*\"{card}\"", line);
        Assert.DoesNotMatch("virtio-blk", line);
        Assert.Equal($"{id}", await host.RunAsync($"virsh -q qemu-monitor-command --hmp {name} info uuid"));
        Assert.Equal(Outcome.Ok, (await host.DoAsync(guest, ResourceAction.Stop)).Outcome);
    }

    [Theory]
    [InlineData("pc")]
    [InlineData("q35")]
    public async Task Disk_IsPluggedIntoARunningGuest_WhichKeepsItDespiteAMistakeElsewhere(string machine)
    {
        var guest = await host.StartAsync(machine, LibvirtHost.Obedient, $"machine={machine}", "profile=linux");
        await host.DeclareAsync($"{machine}-more", LibvirtHost.Deaf);
        await host.DeclareAsync($"{machine}-last", LibvirtHost.Deaf);
        var listed = $"virsh domblklist {machine} | grep 'vdc .*{machine}-last'";

        guest.Parameters["added-volumes"] = $"{machine}-more,{machine}-last";
        var reloaded = await host.DoAsync(guest, ResourceAction.Reload);

        Assert.Equal((Outcome.Ok, ""), (reloaded.Outcome, reloaded.Attributes[0].Value));
        await host.RunAsync(listed);
        await host.DoAsync(guest, ResourceAction.Stop);
        guest.Parameters["backup-keep"] = "many";
        await host.DoAsync(guest, ResourceAction.Start);
        await host.RunAsync(listed);
        await host.BootedAsync(machine, times: 2);
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Guest_WithATagThatItsBridgeWouldIgnore_IsNotStarted()
    {
        var guest = await host.DeclareAsync("tagged", LibvirtHost.Obedient, "bridges=open:20");
        await host.RunAsync("ip link add open up type bridge");

        Assert.Matches("does not filter VLANs", (await host.DoAsync(guest, ResourceAction.Start)).Reason);
    }

    [Fact]
    public async Task Guest_WhoseStateVolumeIsACopyOfItsVariables_StartsWithThem()
    {
        var guest = await host.DeclareAsync(
            "uefi", LibvirtHost.Deaf, "firmware=uefi", "state-volume=vars", "memory=128M", "shutdown-timeout=1s");
        await host.DeclareAsync("vars", LibvirtHost.Deaf);
        await host.RunAsync("""
            cp /usr/share/OVMF/OVMF_VARS_4M.ms.fd given; truncate -s 8M given
            dd if=given of=vars.copy conv=fsync
            """);

        var started = await host.DoAsync(guest, ResourceAction.Start);

        Assert.True(started.Outcome == Outcome.Ok, started.Reason);
        await host.RunAsync("cd /var/lib/libvirt/qemu/nvram; grep -q Microsoft *.fd; [ $(cat *.fd | wc -c) = 540672 ]");
        await host.DoAsync(guest, ResourceAction.Stop);
    }
}
