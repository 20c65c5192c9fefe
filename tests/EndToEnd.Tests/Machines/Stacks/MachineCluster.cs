using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// A cluster of two virtual machines with a BMC each, n1 and n2, and a witness beside them that is asked how things
/// are.
/// </summary>
public sealed class MachineCluster : IAsyncDisposable
{
    /// <summary>Core and drivers start slowly where no processor helps.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private const string Slow = """
        kind: Cluster
        metadata: { name: cluster }
        spec: { heartbeatInterval: 500ms, heartbeatTimeout: 8s, coreTimeout: 60s, quorumLossTimeout: 20s, operationTimeout: 3m }
        """;

    private MachineCluster(Cluster cluster) => Cluster = cluster;

    /// <summary>Gets the names of the two machines.</summary>
    public static string[] Both => ["n1", "n2"];

    /// <summary>Gets the cluster.</summary>
    public Cluster Cluster { get; }

    /// <summary>Gets the lab.</summary>
    public Lab Lab => Cluster.Lab;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns the other of the two machines.</summary>
    public static string Other(string node) => Both.Single(other => other != node);

    /// <summary>
    /// Boots the machines of a lab that is off and waits until the cores have formed a cluster that can fence.
    /// </summary>
    public static async Task<MachineCluster> FormAsync(Lab lab, params IReadOnlyList<string> kernelDrivers)
    {
        var cluster = new MachineCluster(Cluster.Install(lab, "lab", kernelDrivers: kernelDrivers));
        foreach (var node in cluster.Cluster.Nodes.Values)
        {
            node.InstallDriver(ClusterPrograms.Jobs);
        }

        await lab.TurnOnAsync(Cancellation);
        await cluster.Cluster.WaitUntilFormedAsync(CoreConfiguration.Witness, Patience);
        await cluster.ApplyTextAsync(Slow);
        await cluster.ApplyTextAsync(await PairAsync(lab.Topology));
        return cluster;
    }

    /// <summary>
    /// Declares what a file below <c>samples/stacks</c> says, as soon as there is a leader that takes it.
    /// </summary>
    public Task ApplyAsync(string file) => ApplyFileAsync(Scenario.Sample($"stacks/{file}"));

    /// <summary>
    /// Declares what files of another cluster manager, a folder below <c>samples/clusters</c>, become. The settings of
    /// the whole cluster stay as they are: theirs are for hosts of metal.
    /// </summary>
    public async Task ImportAsync(string folder, params string[] options)
    {
        var imported = (await Cluster[CoreConfiguration.Witness].MkctlAsync(
            ["import", Scenario.Sample($"clusters/{folder}"), "--with-secrets", .. options])).EnsureSuccess().Output;
        await ApplyTextAsync(string.Join(
            "---\n", imported.Split("---\n").Where(m => !m.Contains("kind: Cluster\n", StringComparison.Ordinal))));
    }

    /// <summary>Returns what a file below <c>samples/stacks</c> says.</summary>
    public static Task<string> ReadAsync(string file) =>
        File.ReadAllTextAsync(Path.Combine(LabPaths.Repository, "samples", "stacks", file), Cancellation);

    /// <summary>Declares what a text says.</summary>
    public async Task ApplyTextAsync(string manifests)
    {
        await File.WriteAllTextAsync(
            Path.Combine(Lab[CoreConfiguration.Witness].Home, "manifests.yaml"), manifests, Cancellation);
        await ApplyFileAsync("/run/host/manifests.yaml");
    }

    /// <summary>
    /// Replicates a disk between the machines, and waits until both sides are in sync and one is promoted.
    /// </summary>
    /// <param name="parameters">Lines that follow those of the sample.</param>
    /// <returns>The node where it is.</returns>
    public async Task<string> ReplicateDiskAsync(string parameters = "")
    {
        const int InSync = 10_000;
        await ApplyTextAsync(await ReadAsync("replicated-disk.yaml") + parameters);
        var status = await WaitForAsync(
            s => s.Resources.Single().Instances is [{ PromotionScore: InSync }, { PromotionScore: InSync }] both
                && both.Any(i => i.Promoted),
            "both sides in sync, and one promoted");
        return status.Resources[0].Instances.Single(i => i.Promoted).Node;
    }

    /// <summary>
    /// Makes a file system on a mirror over the disks that the nodes are logged in to, and tells mdadm on each of it in
    /// <c>/etc/mdadm/cluster.conf</c>.
    /// </summary>
    public async Task MakeMirrorAsync(IReadOnlyList<string> nodes)
    {
        var array = await RunAsync(nodes[0], $"""
            udevadm settle
            mdadm --create /dev/md0 --run --level=1 --raid-devices={nodes.Count} --metadata=1.2 --bitmap=internal /dev/disk/by-path/*-lun-1 >&2
            mdadm --wait /dev/md0 >&2 || true
            mke2fs -q -t ext4 /dev/md0 >&2
            mdadm --detail --brief /dev/md0
            udevadm settle
            mdadm --stop /dev/md0 >&2
            """);
        foreach (var node in nodes)
        {
            await RunAsync(node, $"""
                printf '%s\n' 'DEVICE /dev/disk/by-path/*-lun-1' '{array.Trim()}' >/etc/mdadm/cluster.conf
                """);
        }
    }

    /// <summary>Waits for a status that fits.</summary>
    public Task<GetStatusResponse> WaitForAsync(Func<GetStatusResponse, bool> fits, string expected) =>
        Cluster.WaitForAsync(CoreConfiguration.Witness, fits, expected, Patience);

    /// <summary>Waits until a resource has started, on another node than the one named; returns where.</summary>
    public async Task<string> WhereAsync(string resource, string? notOn = null)
    {
        var status = await WaitForAsync(s => Started(s, resource) is { } node && node != notOn, $"{resource} started");
        return Started(status, resource)!;
    }

    /// <summary>Waits until a clone has started on both machines.</summary>
    public Task OnBothAsync(string resource) => WaitForAsync(
        s => s.Resources.Single(r => r.Name == resource) is { State: RunState.Started, Nodes.Count: 2 },
        $"{resource} on both");

    /// <summary>Waits until the disk r0 is promoted on both machines.</summary>
    public Task BothPromotedAsync() => WaitForAsync(
        s => s.Resources.Single(r => r.Name == "r0").Instances.Count(i => i.Promoted) == 2,
        "the disk promoted on both");

    /// <summary>Lets root of each machine reach the other by ssh, as guests that migrate need it.</summary>
    public async Task StartSshAsync()
    {
        var key = await RunAsync("n1", "ssh-keygen -q -N '' -t ed25519 -f /run/key && cat /run/key");
        await RunOnBothAsync($"""
            mkdir -p /run/sshd /root/.ssh
            (umask 077; printf %s '{key}' >/root/.ssh/id_ed25519)
            ssh-keygen -y -f /root/.ssh/id_ed25519 >/root/.ssh/authorized_keys
            echo 'StrictHostKeyChecking no' >/root/.ssh/config
            ssh-keygen -A
            /usr/sbin/sshd
            """);
    }

    /// <summary>Runs <c>mkctl</c> on the witness; it must succeed.</summary>
    public async Task MkctlAsync(params string[] arguments) => (await Lab[CoreConfiguration.Witness].ExecuteAsync(
        [ClusterPrograms.OnHost(ClusterPrograms.Client), .. arguments], Patience, Cancellation)).EnsureSuccess();

    /// <summary>Runs a script on both machines at once; it must succeed.</summary>
    public Task RunOnBothAsync(string script) => Task.WhenAll(Both.Select(node => RunAsync(node, script)));

    /// <summary>Runs a script on a node; it must succeed.</summary>
    public Task<string> RunAsync(string node, string script) => Lab[node].RunAsync(script);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Lab.DisposeAsync();

    /// <summary>Returns what <c>pair.yaml</c> says, with a third machine on the ring where the lab has one.</summary>
    private static async Task<string> PairAsync(LabTopology topology)
    {
        const string LastOnRing = "    - { node: witness, address: 10.20.1.3 }\n";
        var pair = await ReadAsync("pair.yaml");
        return topology.Hosts.Any(h => h.Name == "n3")
            ? pair.Replace(
                LastOnRing, LastOnRing + "    - { node: n3, address: 10.20.1.4 }\n", StringComparison.Ordinal)
            : pair;
    }

    private async Task ApplyFileAsync(string path)
    {
        const int NoQuorum = 3;
        CommandResult result;
        var waited = Stopwatch.StartNew();
        do
        {
            result = await Cluster[CoreConfiguration.Witness].MkctlAsync("apply", "-f", path);
        }
        while (result.ExitCode == NoQuorum && waited.Elapsed < Patience);
        result.EnsureSuccess();
    }

    private static string? Started(GetStatusResponse status, string resource) =>
        status.Resources.FirstOrDefault(r => r.Name == resource) is { State: RunState.Started, Nodes: [var node] }
            ? node
            : null;
}
