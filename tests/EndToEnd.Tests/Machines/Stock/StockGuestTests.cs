using System.Net;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>The machine of a guest, under AppArmor.</summary>
public sealed class StockGuestTests(KeptCluster kept) : StockTest(kept)
{
    private const string Cd = "/var/lib/libvirt/images/cd.iso";

    /// <summary>QEMU 7.2, which emulates the hosts, aborts when UEFI firmware runs under their KVM.</summary>
    private const string Emulate = "--emulate";

    [Fact(Explicit = true)]
    public async Task Guest_IsCheckedAgainstBothHosts_AndChangedWithoutARestart()
    {
        await OnBothAsync($"genisoimage -quiet -o {Cd} /etc/hosts; cp {Cd} /root; gzip <{Cd} >/root/packed.gz");
        await N1.RunAsync("ip link add br1 type bridge");
        const string Create = "create vm plain --memory 32M --disk fast:8M";
        await RefusedAsync($"{Create} --bridge br1", "n2 could not run plain: it has no bridge br1");
        await RefusedAsync($"{Create} --iso /root/cd.iso", "may not enter");
        await RefusedAsync($"{Create} --image /root/packed.gz", "no boot sector");
        await N2.RunAsync("ip link add br1 type bridge");
        await CreateGuestAsync("plain", "--bridge br1");
        Assert.Matches("machine: pc-i440fx-[0-9]", await MkctlAsync("get resource plain -o yaml"));
        var host = await HostOfAsync("plain");

        await Cluster.Beside(host).RunAsync("ip link delete br1");
        await WaitForAsync(status => status.Resources.Any(one => one.Obstacles.Count > 0), "the bridge is missed");
        await RefusedAsync($"move plain {Cluster.Beside(host).Name}", "no bridge br1");
        Assert.Contains("no bridge br1", $"{await Cluster.Workstation.DrillAsync(N1)}", StringComparison.Ordinal);
        await RefusedAsync("set plain next.memory=1T", "1048576 are needed");
        await RefusedAsync("set plain next.bridges=br9 --force", "no bridge br9");
        await RefusedAsync("set plain next.cpu-model=Haswel", "no CPU model Haswel");
        await MkctlAsync($"set plain next.memory=48M iso={Cd}");
        await host.RunAsync($"until virsh domblklist plain | grep {Cd}; do sleep 2; done");
        Assert.Equal(1, await BootsAsync("plain", host));

        await MkctlAsync("restart plain");
        await host.RunAsync("virsh dominfo plain | grep 'Max memory: *49152'");
        await DeleteGuestsAsync("plain");
    }

    [Fact(Explicit = true)]
    public async Task UefiGuest_AfterAMigrationAndAPowerCut_BootsWithItsVariablesAndItsTpm()
    {
        await MkctlAsync(
            $"create vm efi --memory 128M --disk fast:8M --image {Images}/uefi.qcow2 --firmware uefi --tpm {Emulate}");
        var first = await HostOfAsync("efi");
        var resets = (await PrintsAsync(first, "boots=1 resets=[1-9]"))[^1] - '0';
        await PlaceAsync("efi", Cluster.Beside(first));
        await TypeOnTheScreenAsync("efi", first);
        await PrintsAsync(Cluster.Beside(first), "boots=1 .* key=k");

        await CutPowerAsync(Cluster.Beside(first));

        await HostOfAsync("efi", notOn: Cluster.Beside(first));
        Assert.Equal($"boots=2 resets={resets + 1}", await PrintsAsync(first, "boots=. resets=."));
        await BootAsync(Cluster.Beside(first));
        await DeleteGuestsAsync("efi");

        static async Task<string> PrintsAsync(SystemdHost host, string pattern) => (await host.ShellAsync(
            $"socat -u UNIX:/run/microkernel-guests/efi.tty - | grep -aom1 '{pattern}'", Cancellation)).Trim();
    }

    [Fact(Explicit = true)]
    public async Task WindowsProfile_StartsWithSecureBootATpmAndTwoCds()
    {
        await OnBothAsync($"genisoimage -quiet -o {Cd}.1 /etc/hosts; cp {Cd}.1 {Cd}.2");

        await MkctlAsync(
            $"create vm win --memory 128M --disk fast:64G --profile windows --iso {Cd}.1 --drivers-iso {Cd}.2"
            + $" {Emulate}");

        var definition = await (await HostOfAsync("win")).RunAsync("virsh dumpxml win");
        string[] expected = ["secure='yes'", "tpm-crb", $"{Cd}.1", $"{Cd}.2", "localtime", "tablet"];
        Assert.All(expected, words => Assert.Contains(words, definition, StringComparison.Ordinal));
        await DeleteGuestsAsync("win");
    }

    /// <summary>The console comes from the host on which the guest does not run.</summary>
    private async Task TypeOnTheScreenAsync(string guest, SystemdHost server)
    {
        await ConsoleTests.BuildAsync();
        await server.RunAsync($"cp -R {LabPaths.RepositoryOnHost}/artifacts/console /usr/share/microkernel");
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var port = TestPorts.Reserve();
        _ = new Proxy(Cluster.Lab.RelaySocket)
            .ServeAsync(port, IPEndPoint.Parse($"10.1.4.{server.Spec.Number}:7400"), end.Token);
        var token = await MkctlAsync("token create --role admin --name browser --output name");
        await ConsoleTests.PlayAsync(
            "screen", $"CONSOLE_PORTS={server.Name}={port}", $"CONSOLE_ADMIN={token}", $"GUEST={guest}");
        await end.CancelAsync();
    }
}
