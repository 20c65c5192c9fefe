using System.Globalization;
using System.Net;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Tests.Clusters;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>The Linux guest of <c>assets/linux-guest</c>, on the real libvirt and KVM. No sshd runs.</summary>
public sealed class GuestTests : PoolTest
{
    private const int BootSeconds = 900;

    private static string Image => Path.Combine(LabPaths.Repository, "artifacts", "linux-guest.qcow2");

    private string ConsoleLog => Path.Combine(Cluster.Lab[CoreConfiguration.Witness].Home, "log", "guest");

    [Fact(Explicit = true)]
    public async Task Guest_IsCreatedMigratedAndGrown_AndSurvivesAPowerCutWithEveryAcknowledgedWrite()
    {
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await BootsFromAnImageAsync();
        await MigratesAndGrowsAsync();
        await SurvivesItsHostAsync();
        await ReturnsToThatHostAsync();
    }

    [Fact(Explicit = true)]
    public async Task Browser_CreatesAPoolAndAGuest_AndMigratesIt()
    {
        await ConsoleTests.BuildAsync();
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await PlayAsync();
    }

    private async Task PlayAsync()
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var port = TestPorts.Reserve();
        var proxy = new Proxy(Cluster.Lab.RelaySocket)
            .ServeAsync(port, IPEndPoint.Parse($"10.1.4.3:{CoreConfiguration.ApiPort}"), end.Token);
        var token = await MkctlAsync("token create --role admin --name browser --output name");

        await ConsoleTests.PlayAsync(
            "guests", $"CONSOLE_PORTS=witness={port}", $"CONSOLE_ADMIN={token.Trim()}", $"DISK={Data.Path}",
            $"IMAGE={LabPaths.OnHost(Image)}");

        await Cluster.RunAsync(await Cluster.WhereAsync("shop"), "virsh domstate --reason shop | grep migrated");
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => proxy);
    }

    private async Task StartLibvirtAsync()
    {
        (await Command.RunAsync([LabPaths.Asset("linux-guest/build-image"), Image], null, Patience, Cancellation))
            .EnsureSuccess();
        await Cluster.RunOnBothAsync($"""
            cp {LabPaths.OnHost(LabPaths.Asset("start-kvm"))} /run/host/services/libvirt
            sh /run/services/service start libvirt
            until virsh capabilities >/dev/null; do sleep 3; done
            sync
            """);
    }

    private async Task BootsFromAnImageAsync()
    {
        await Cluster.RunAsync(CoreConfiguration.Witness, "echo mine >/run/user-data");

        await MkctlAsync(
            $"create vm web --memory 128M --disk fast:24M --image {LabPaths.OnHost(Image)} --bridge br0 "
            + "--cpu-model qemu64 --user-data /run/user-data");

        await OpenConsoleAsync("");
        await ShowsAsync("size=24M name=web data=mine");
    }

    private async Task MigratesAndGrowsAsync()
    {
        var first = await Cluster.WhereAsync("web");
        var second = MachineCluster.Other(first);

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
        await Cluster.Lab[MachineCluster.Other(node)].TurnOnAsync(Cancellation);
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

    private Task<string> OpenConsoleAsync(string typed, string guest = "web") => Cluster.RunAsync(
        CoreConfiguration.Witness, $"""
        exec >>/run/host/log/guest 2>&1
        (echo {typed}; sleep 3600) | {ClusterPrograms.OnHost(ClusterPrograms.Client)} vm console {guest} &
        """);

    private Task ShowsAsync(string words) => Eventually.TrueAsync(
        () => Task.FromResult(LastLine().Contains(words, StringComparison.Ordinal)), $"{words} in {ConsoleLog}",
        BootSeconds);

    private string LastLine() =>
        File.ReadLines(ConsoleLog).LastOrDefault(line => line is ['b', .., ' ', '.']) ?? "";

    private int Last(string field) =>
        int.Parse(LastLine().Split($"{field}=")[^1].Split(' ')[0], CultureInfo.InvariantCulture);
}
