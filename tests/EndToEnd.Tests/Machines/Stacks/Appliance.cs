using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// What <c>mkctl create storage</c> makes of the empty disks of machines, with a client that writes numbered blocks,
/// by NFS or iSCSI. Nothing is done on a machine after its boot, and mdadm's own rules for udev stay in force.
/// </summary>
internal sealed class Appliance(Cluster cluster, Host client, string[] nodes) : IAsyncDisposable
{
    public const string Array = "files-array", Degraded = "MK-ARRAY-DEGRADED", Sysfs = "/sys/block/md_files/md";

    /// <summary>On the client, a link to the file or disk that it writes to.</summary>
    private const string File = "/run/numbers";

    private const string Initiator = "iqn.2026-01.example:writer";

    private const string Mount = $"""
        mkdir -p /mnt/share && mount -t nfs4 -o timeo=50 10.1.4.150:/ /mnt/share
        ln -s /mnt/share/numbers {File}
        flock {File} sleep infinity >/dev/null 2>>/run/host/log/errors </dev/null &
        """;

    private const string LogIn = $"""
        echo InitiatorName={Initiator} >/etc/iscsi/initiatorname.iscsi
        modprobe iscsi_tcp && iscsid
        iscsiadm -m discovery -t sendtargets -p 10.1.4.150
        iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 600
        iscsiadm -m node -T iqn.2026-01.invalid.microkernel:files --login
        udevadm settle
        ln -s /dev/disk/by-path/*files-lun-1 {File}
        """;

    private const string Services = $"""
        install -D -t /usr/lib/ocf/resource.d/microkernel {LabPaths.RepositoryOnHost}/packaging/ocf/nfs
        modprobe iscsi_tcp && exec iscsid --foreground
        """;

    private const string ThirdFence = """
        kind: FenceDevice
        metadata: { name: ipmi-n3 }
        spec:
          agent: fence_ipmilan
          monitorInterval: 1h
          timeout: 3m
          parameters: { ip: 10.1.4.204, username: admin, lanplus: "1", cipher: "3", power_wait: "1" }
          secretParameters: { password: { secret: ipmi, key: password } }
        ---
        kind: FencingLevel
        metadata: { name: n3-1 }
        spec: { node: n3, level: 1, devices: [{ device: ipmi-n3 }] }
        """;

    private readonly Stopwatch _clock = Stopwatch.StartNew();

    public Cluster Cluster => cluster;

    public int Acknowledged => NumberedBlocks.Acknowledged(client);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Boots a lab that is off; returns when the array is whole and the client writes.</summary>
    public static async Task<Appliance> StartAsync(Lab lab, Host client, string[] nodes, bool byIscsi)
    {
        foreach (var node in nodes)
        {
            new HostService(lab[node], "base").Install(["sh", "-c", Services]);
        }

        var cluster = await TestCluster.StartAsync(
            lab, new MachineStack(ClusterPrograms.IscsiDriver, ClusterPrograms.MdDriver));
        var appliance = new Appliance(cluster, client, nodes);
        if (nodes.Length == 3)
        {
            await cluster.Admin.ApplyAsync(ThirdFence);
        }

        await cluster.Admin.DoAsync(
        [
            "create", "storage", "files", .. nodes.Select(node => $"{node}=/dev/disk/by-id/virtio-DATA"),
            "--address", "10.1.4.150/24", "--clients", .. byIscsi ? new[] { Initiator, "--iscsi" } : ["10.1.4.0/24"],
        ]);
        var active = await appliance.WholeAsync();
        Assert.Equal("25000 (local)\n", await cluster.RunAsync(active, $"cat {Sysfs}/sync_speed_min"));
        if (!byIscsi)
        {
            await cluster.RunAsync(active, "install -m 666 /dev/null /srv/files/export/numbers && sync");
        }

        await client.RunAsync($$"""
            {{(byIscsi ? LogIn : Mount)}}
            (i=0; while i=$((i + 1)); do
                printf '%-4095s\n' $i | dd of={{File}} bs=4096 seek=$i iflag=fullblock oflag=direct,dsync \
                    conv=nocreat,notrunc status=none && echo $i >>/run/host/log/acknowledged
                sleep 0.2
            done) >/dev/null 2>>/run/host/log/errors </dev/null &
            """);
        await appliance.WritesOnAsync();
        return appliance;
    }

    public static ResourceStatus ArrayOf(GetStatusResponse status) => status.Resources.Single(r => r.Name == Array);

    /// <summary>Waits until it serves and md has every leg in sync; returns the node that runs it.</summary>
    public async Task<string> WholeAsync()
    {
        var status = await cluster.WaitForAsync(
            s => s.Resources.Any(r => r.Name == Array) && s.Resources.All(r => r.State == RunState.Started)
                && s.Nodes.All(node => node is { State: NodeState.Online, Needed: "" })
                && s.Problems.All(problem => problem.Code != Degraded) && s.Transition is null
                && ArrayOf(s).Instances is [{ Progress: null }],
            "the array whole");
        var active = ArrayOf(status).Nodes.Single();
        Assert.Equal("0\n", await cluster.RunAsync(active, $"cat {Sysfs}/degraded"));
        Note($"whole on {active}");
        return active;
    }

    /// <summary>Waits until the status says that the array lacks the leg of a node.</summary>
    public Task WithoutAsync(string node) => cluster.WaitForAsync(
        s => s.Problems.Any(p => p.Code == Degraded && p.Message.Contains($"leg of {node}", StringComparison.Ordinal)),
        $"the array without {node}");

    public async Task WritesOnAsync()
    {
        const int Some = 10, PatienceSeconds = 300;
        var before = Acknowledged;
        await Eventually.TrueAsync(
            () => Task.FromResult(Acknowledged >= before + Some), "the client writes on", PatienceSeconds);
        Note($"the client writes; {Acknowledged} blocks so far");
    }

    /// <summary>Cuts the power of a node, and waits until the cluster has fenced it.</summary>
    public async Task CutPowerAsync(string node)
    {
        Note($"{node} loses power");
        await cluster.Lab[node].KillAsync(Cancellation);
        await cluster.WaitForAsync(
            s => s.Nodes.Single(one => one.Name == node).State == NodeState.Offline, $"{node} fenced");
    }

    /// <summary>The host, which must be off, has an empty disk at its next boot.</summary>
    public void ReplaceDisk(string node) => System.IO.File.Delete(Path.Combine(cluster.Lab[node].Home, "DATA.disk"));

    public async Task PowerOnAsync(string node)
    {
        Note($"{node} boots");
        await cluster.Lab[node].TurnOnAsync(Cancellation);
    }

    /// <summary>Waits until a start is refused; no host may run the array then. Returns the reason.</summary>
    public async Task<string> RefusedAsync(IEnumerable<string> survivors)
    {
        static bool IsRefusal(string reason) => reason.Contains("too few current legs", StringComparison.Ordinal);
        var status = await cluster.WaitForAsync(
            s => ArrayOf(s).Failures.Any(failure => IsRefusal(failure.Reason)), "the start refused");
        foreach (var node in survivors)
        {
            await cluster.RunAsync(node, "! grep md_files /proc/mdstat");
        }

        var why = ArrayOf(status).Failures.Select(failure => failure.Reason).First(IsRefusal);
        Note(why);
        return why;
    }

    /// <summary>The client keeps writing, saw no error, and reads all that was acknowledged.</summary>
    public async Task AssertClientLostNothingAsync()
    {
        await WritesOnAsync();
        Assert.Equal("", await client.RunAsync("cat /run/host/log/errors"));
        await NumberedBlocks.CheckAsync(client, File, Acknowledged);
    }

    /// <summary>The host that serves the file cannot lock it.</summary>
    public async Task AssertClientKeptItsLockAsync() =>
        Assert.Contains("BlockingIOError", await cluster.RunAsync(await cluster.WhereAsync(Array), """
            cd /srv/files/export
            ! python3 -c 'from fcntl import *; lockf(open("numbers", "a"), LOCK_EX | LOCK_NB)' 2>&1
            """), StringComparison.Ordinal);

    /// <summary>The client has lost nothing once the array is whole, and its legs agree with each other.</summary>
    public async Task AssertNothingLostAsync()
    {
        var active = await WholeAsync();
        await AssertClientLostNothingAsync();
        Assert.Equal("0\n", await cluster.RunAsync(active, $"""
            echo 200000 >{Sysfs}/sync_speed_min
            echo check >{Sysfs}/sync_action
            until grep -q check {Sysfs}/last_sync_action && grep -q idle {Sysfs}/sync_action; do sleep 1; done
            cat {Sysfs}/mismatch_cnt
            """));
        Note($"nothing is lost on {nodes.Length} hosts");
    }

    /// <summary>Returns all that mkctl prints, whether or not it succeeds.</summary>
    public async Task<string> SaysAsync(params string[] arguments)
    {
        var result = await cluster.Admin.MkctlAsync(arguments);
        return result.Output + result.Error;
    }

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    private void Note(string text)
    {
        var line = $"{_clock.Elapsed.TotalSeconds,4:0} s  {text}";
        TestContext.Current.TestOutputHelper?.WriteLine(line);
        System.IO.File.AppendAllLines(Path.Combine(client.Home, "log", "story"), [line]);
    }
}
