using System.Diagnostics;
using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using static Microkernel.EndToEnd.MachineTests.Stacks.MachineStack;

namespace Microkernel.EndToEnd.MachineTests.SharedDisks;

/// <summary>GFS2 of <c>samples/stacks/gfs2.yaml</c> on two hosts that both write.</summary>
public sealed class Gfs2Tests(ITestOutputHelper output) : SharedDiskTest
{
    [Fact(Explicit = true)]
    public async Task Hosts_LosePowerInTurn_NothingAcknowledgedIsLostAndTheFileSystemIsClean()
    {
        var cuts = int.Parse(
            Environment.GetEnvironmentVariable("MICROKERNEL_CUTS") ?? "2", CultureInfo.InvariantCulture);
        await using var cluster = await WriteOnBothAsync($"{MakeGfs2} -j 2 /dev/drbd0");
        var fenced = await FencingFeed.StartAsync(cluster);
        for (var cut = 1; cut <= cuts; cut++)
        {
            var (lost, survivor) = (Both[cut % 2], Other(Both[cut % 2]));
            var since = Stopwatch.StartNew();
            using var writer = new WriterWatch(cluster.Lab[survivor], since);

            await fenced.AfterAsync(() => cluster.Lab[lost].KillAsync(Cancellation));

            var fencing = since.Elapsed;
            await AllWriteOnAsync(cluster, survivor);
            var pause = writer.Resumed - fencing;
            var lines = await AssertNothingLostAsync(cluster, survivor);
            output.WriteLine(
                $"cut {cut}: {lost} fenced after {fencing.TotalSeconds:0.0} s, {survivor} writes {pause.TotalSeconds:0.00} s later; {lines} lines");
            await BringBackAsync(cluster, lost);
        }

        await AssertCleanAsync(cluster);
    }

    [Fact(Explicit = true)]
    public async Task Writers_Continue_WhileDriversDieOrAreSwapped_CoresAreUpgraded_AndTheFileSystemGrows()
    {
        await using var cluster = await WriteOnBothAsync($"{MakeGfs2} -j 2 /dev/drbd0 16384");
        await cluster.RunAsync("n1", $"""
            {Lock("fcntl.LOCK_EX", "open('/run/held', 'w'); time.sleep(3600)")} >/dev/null 2>&1 </dev/null &
            echo $! >/run/holder
            until [ -e /run/held ]; do sleep 0.2; done
            """);

        foreach (var driver in Both.Select(node => cluster[node].Drivers[ClusterPrograms.DlmDriver]))
        {
            await driver.KillAsync(Cancellation);
            await driver.StartAsync(Cancellation);
            await AllWriteOnAsync(cluster, Both);
        }

        const string Recoveries = "dmesg | grep -c dlm_recover";
        var recoveries = await cluster.RunAsync("n1", Recoveries);
        await cluster.Admin.DoAsync(
            "driver", "swap", "n1", "dlm", "--to", ClusterPrograms.OnHost(ClusterPrograms.DlmDriver));
        await AllWriteOnAsync(cluster, Both);
        await cluster.Admin.DoAsync("node", "upgrade", "--program", ClusterPrograms.OnHost(ClusterPrograms.Core));
        await AllWriteOnAsync(cluster, Both);
        Assert.Equal(recoveries, await cluster.RunAsync("n1", Recoveries));

        // The lock of before all that still counts; a waiter that is killed leaves nothing behind.
        await cluster.RunAsync("n2", $"""
            {Lock("fcntl.LOCK_EX | fcntl.LOCK_NB")} 2>&1 | grep BlockingIOError
            timeout --signal KILL 5 {Lock("fcntl.LOCK_EX")} || [ $? = 137 ]
            """);
        await cluster.RunAsync("n1", "kill $(cat /run/holder)");
        await cluster.RunAsync("n2", Lock("fcntl.LOCK_EX"));

        await cluster.RunAsync("n1", """
            before=$(stat -f -c %b /srv)
            gfs2_grow /srv
            gfs2_jadd -j 1 -J 32 /srv
            [ $(stat -f -c %b /srv) -gt $before ]
            """);
        await AllWriteOnAsync(cluster, Both);
        await AssertCleanAsync(cluster);
    }

    [Fact(Explicit = true)]
    public async Task Host_CutOffOrWithdrawn_IsFencedAndTheOtherWritesOn()
    {
        await using var cluster = await WriteOnBothAsync($"{MakeGfs2} -j 2 /dev/drbd0");
        var fenced = await FencingFeed.StartAsync(cluster);

        await cluster.RunOnBothAsync("grep 'gfs2.*errors=panic' /proc/mounts");

        // Both still reach the witness, and the other's management board.
        await fenced.AfterAsync(() => cluster.Lab.Links.CutAsync("n1", "n2"));

        var survivor = await cluster.Lab["n1"].IsOnAsync(Cancellation) ? "n1" : "n2";
        await AllWriteOnAsync(cluster, survivor);
        await cluster.Lab.Links.HealAsync();
        await BringBackAsync(cluster, Other(survivor));

        await fenced.AfterAsync(() => cluster.RunAsync(
            survivor,
            "echo 0 >/proc/sys/kernel/panic; (sleep 3; echo 1 >/sys/fs/gfs2/lab:files/withdraw) >/dev/null 2>&1 </dev/null &"));

        await AllWriteOnAsync(cluster, Other(survivor));
        await BringBackAsync(cluster, survivor);
        await AssertCleanAsync(cluster);
    }

    private static string Lock(string how, string then = "pass") =>
        $"""python3 -S -c "import fcntl, time; f = open('/srv/held', 'a'); fcntl.lockf(f, {how}); {then}" """;

    private static async Task<Cluster> WriteOnBothAsync(string makeFileSystem)
    {
        var cluster = await PromoteOnBothAsync();
        await cluster.RunAsync("n1", makeFileSystem);
        await cluster.ApplySampleAsync("gfs2.yaml");
        await StartWritersAsync(cluster, Both);
        return cluster;
    }

    private static async Task AssertCleanAsync(Cluster cluster)
    {
        await Task.WhenAll(Both.Select(node => AssertNothingLostAsync(cluster, node)));
        await StopAsync(cluster, "dlm", Both);
        await cluster.RunOnBothAsync("fsck.gfs2 -n /dev/drbd0 >&2");
    }
}
