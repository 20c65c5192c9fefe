using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The resource "guest": <c>assets/counting-guest.s</c> under libvirt, on a disk that n1 and n2 have.
/// </summary>
internal sealed class LibvirtGuest(Cluster cluster, string disk)
{
    private const int PatienceSeconds = 300, LineBytes = 7;

    /// <summary>Puts the guest on a disk of a host.</summary>
    public static async Task WriteToAsync(Host host, string disk)
    {
        string[] assemble =
        [
            "sh", "-ec", "as --32 -o \"$1.o\" \"$0\"; objcopy -O binary -j .text \"$1.o\" \"$1\"",
            LabPaths.Asset("counting-guest.s"), Path.Combine(host.Home, "guest"),
        ];
        (await Command.RunAsync(assemble, null, null, TestContext.Current.CancellationToken)).EnsureSuccess();
        await host.RunAsync($"dd if=/run/host/guest of={disk} bs=4096 conv=sync,fsync,nocreat");
    }

    /// <summary>Starts libvirt on both hosts, and puts the guest on its disk and its definition into a file.</summary>
    public async Task InstallAsync(string definition)
    {
        await cluster.StartSshAsync();
        await cluster.RunOnBothAsync(
            $"{LabPaths.OnHost(LabPaths.Asset("start-libvirt"))} {disk} >/dev/null </dev/null");
        await WriteToAsync(cluster.Lab["n1"], disk);
        foreach (var node in MachineStack.Both)
        {
            await cluster.RunAsync(node, $"install -D /run/guest.xml {definition}");
        }
    }

    /// <summary>Moves it to the other host, and checks that it did not boot for that; returns that host.</summary>
    public async Task<string> MovesAliveAsync()
    {
        var first = await WritesAsync();
        await cluster.Admin.DoAsync("move", "guest", "--to", MachineStack.Other(first));
        var second = await WritesAsync(notOn: first);
        await AssertDiskAsync(second, boots: 1);
        return second;
    }

    /// <summary>Cuts its host's power, and checks that it boots on the other with all that it had written.</summary>
    public async Task SurvivesAsync(string host)
    {
        await cluster.Lab[host].KillAsync(TestContext.Current.CancellationToken);
        await AssertDiskAsync(await WritesAsync(notOn: host), boots: 2);
    }

    /// <summary>Waits until it runs and writes; returns where.</summary>
    private async Task<string> WritesAsync(string? notOn = null)
    {
        var node = await cluster.WhereAsync("guest", notOn);
        var before = Acknowledged(node);
        await Eventually.TrueAsync(
            () => Task.FromResult(Acknowledged(node) > before + 5), $"the guest writes on {node}", PatienceSeconds);
        return node;
    }

    private async Task AssertDiskAsync(string node, int boots)
    {
        // Paused, or new writes would make up for lost ones.
        var sector = await cluster.RunAsync(
            node,
            $"virsh -c qemu:///system suspend guest >&2; dd if={disk} bs=4096 count=1 iflag=direct | od -An -tu4 -j512 -N8");
        var acknowledged = MachineStack.Both.Sum(Acknowledged);
        await cluster.RunAsync(node, "virsh -c qemu:///system resume guest");
        var found = sector.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(n => long.Parse(n, CultureInfo.InvariantCulture)).ToList();
        Assert.Equal(boots, found[0]);
        Assert.InRange(found[1], acknowledged, acknowledged + boots + 1);
    }

    private long Acknowledged(string node) =>
        new FileInfo(Path.Combine(cluster.Lab[node].Home, "log", "guest-writes")) is { Exists: true } log
            ? log.Length / LineBytes
            : 0;
}
