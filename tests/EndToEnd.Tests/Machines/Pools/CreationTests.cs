using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Power cuts while volumes are made, and many volumes at once.</summary>
public sealed class CreationTests : PoolTest
{
    /// <summary>The tool after whose run the creation of each volume stands still.</summary>
    private static readonly (string Volume, string Tool, string Arguments)[] Stops =
    [
        ("erased", "blkdiscard", "*"),
        ("formatted", "mke2fs", "*"),
        ("declared", "drbdadm", "'primary --force'*"),
        ("allocated", "lvm", "*'--name=allocated '*"),
    ];

    [Fact(Explicit = true)]
    public async Task PowerCut_WithVolumesAtDifferentStepsOfTheirCreation_AllAreCompleted()
    {
        await FormAsync();
        await MkctlAsync(CreatePool);
        await CutDuringCreationAsync();
    }

    private async Task CutDuringCreationAsync()
    {
        foreach (var (volume, tool, arguments) in Stops)
        {
            await Cluster.RunAsync("n1", $"""
                cat >/run/wrapper <<END
                #!/bin/sh
                $(command -v {tool}) "\$@" || exit
                case "\$*" in {arguments}) ! mkdir /run/host/{volume} 2>/dev/null || sleep 3600;; esac
                END
                install /run/wrapper /usr/local/sbin/{tool}
                sync
                """);
            await MkctlAsync($"create volume {volume} fast:12M --directory /srv/{volume} --no-wait");
            await EventuallyAsync(
                () => Task.FromResult(Directory.Exists(Path.Combine(Cluster.Lab["n1"].Home, volume))),
                $"{tool} has run");
        }

        await PowerCycleAsync("n1");

        foreach (var (volume, _, _) in Stops)
        {
            await InSyncAsync(volume);
            await Cluster.RunAsync(await Cluster.WhereAsync($"{volume}-files"), $"[ -d /srv/{volume}/lost+found ]");
        }

        await Cluster.RunOnBothAsync($"[ $(lvs --noheadings | wc -l) = {2 * Stops.Length} ]; [ -z \"$(losetup)\" ]");
    }

    [Fact(Explicit = true)]
    public async Task TwentyVolumes_InOnePool_EachHasItsOwnDeviceOnBothHosts()
    {
        await FormAsync();
        await MkctlAsync(CreatePool);
        await CreateTwentyAsync();
    }

    private async Task CreateTwentyAsync()
    {
        var names = Enumerable.Range(1, 20).Select(number => $"v{number}").ToList();

        foreach (var name in names)
        {
            await MkctlAsync($"create volume {name} fast:4M --no-wait");
        }

        foreach (var name in names)
        {
            await InSyncAsync(name);
        }

        var devices = await Task.WhenAll(
            MachineCluster.Both.Select(node => Cluster.RunAsync(node, "readlink /dev/microkernel/v*")));
        Assert.Equal(devices[0], devices[1]);
        Assert.Equal(20, devices[0].Trim().Split('\n').Distinct().Count());
    }
}
