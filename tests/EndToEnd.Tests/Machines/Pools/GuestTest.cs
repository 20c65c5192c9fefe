using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Base of stories with the guest of <c>assets/linux-guest</c>, on the real libvirt. No sshd runs.</summary>
public abstract class GuestTest : PoolTest
{
    private const int BootSeconds = 900;

    protected static string Image => Path.Combine(LabPaths.Repository, "artifacts", "linux-guest.qcow2");

    protected static string CreateGuest =>
        $"create vm web --memory 128M --disk fast:24M --image {LabPaths.OnHost(Image)} --bridge br0 --cpu-model qemu64";

    private string ConsoleLog => Path.Combine(Cluster.Lab[CoreConfiguration.Witness].Home, "log", "guest");

    protected async Task StartLibvirtAsync()
    {
        (await Command.RunAsync([LabPaths.Asset("linux-guest/build-image"), Image], null, Patience, Cancellation))
            .EnsureSuccess();
        await Cluster.RunOnBothAsync($"""
            cp {LabPaths.OnHost(LabPaths.Asset("run-libvirtd"))} /run/host/services/libvirt
            sh /run/services/service start libvirt
            until virsh capabilities >/dev/null; do sleep 3; done
            sync
            """);
        // The lab's timeout replaces the 30 minutes that a migration has by default.
        await MkctlAsync("set cluster/cluster spec.operationTimeout=8m");
    }

    protected Task<string> OpenConsoleAsync(string typed, string guest = "web") => Cluster.RunAsync(
        CoreConfiguration.Witness, $"""
        exec >>/run/host/log/guest 2>&1
        (echo {typed}; sleep 3600) | {ClusterPrograms.OnHost(ClusterPrograms.Client)} vm console {guest} &
        """);

    protected Task ShowsAsync(string words) => Eventually.TrueAsync(
        () => Task.FromResult(LastLine().Contains(words, StringComparison.Ordinal)), $"{words} in {ConsoleLog}",
        BootSeconds);

    private string LastLine() =>
        File.ReadLines(ConsoleLog).LastOrDefault(line => line is ['b', .., ' ', '.']) ?? "";

    protected int Last(string field) =>
        int.Parse(LastLine().Split($"{field}=")[^1].Split(' ')[0], CultureInfo.InvariantCulture);
}
