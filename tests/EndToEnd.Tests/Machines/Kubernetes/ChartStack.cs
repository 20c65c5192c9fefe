using System.Diagnostics;
using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Kubernetes;

/// <summary>
/// Kubernetes with two virtual machines as its nodes, and the chart on it by the commands of the manual. The control
/// plane and the witness need no kernel of their own, and are namespaces.
/// </summary>
internal sealed partial class ChartStack : ClusterStack
{
    private const string Folder = "tests/EndToEnd.Tests/Machines/Kubernetes";
    private const string OnHost = $"{LabPaths.RepositoryOnHost}/{Folder}";

    private static readonly DiskSpec Runtime = new("KUBERNETES", SizeMiB: 3072), Shared = new(
        "SHARED", SizeMiB: 64)
    { IsShared = true };

    private readonly long _begun = Stopwatch.GetTimestamp();

    public static LabTopology Topology { get; } = new(
        [LabTopology.Demo.Network(LabTopology.Service)],
        [
            new("vapp1", 1, [LabTopology.Service]) { HasSystemd = true, Machine = new MachineSpec(Runtime, Shared) },
            new("vapp2", 2, [LabTopology.Service]) { HasSystemd = true, Machine = new MachineSpec(Runtime, Shared) },
            new("witness", 3, [LabTopology.Service]),
            LabTopology.Demo.Host("client"),
        ]);

    /// <summary>
    /// Gets the nodes. At shutdown systemd ends the pods of the first, and the kubelet those of the second.
    /// </summary>
    public IReadOnlyList<SystemdHost> Nodes => [(SystemdHost)Lab["vapp1"], (SystemdHost)Lab["vapp2"]];

    /// <summary>Boots everything, and starts the kubelets.</summary>
    public override async Task InstallAsync()
    {
        await RunHereAsync(Path.Combine(LabPaths.Repository, Folder, "prepare"));
        var disk = Path.Combine(LabPaths.Repository, "artifacts", "kubernetes", "node.disk");
        foreach (var node in Nodes)
        {
            await RunHereAsync("cp", "--sparse=always", disk, Path.Combine(node.Home, $"{Runtime.Name}.disk"));
        }

        new HostService(Cluster.Admin.Host, "kubernetes")
            .Install([$"{OnHost}/control-plane", Topology.Networks[0].AddressOf(Cluster.Admin.Host.Spec)]);
        await Lab.TurnOnAsync(Cancellation);
        await ShellAsync("until kubectl get serviceaccount default; do sleep 1; done");

        foreach (var node in Nodes)
        {
            File.Copy(Path.Combine(Cluster.Admin.Host.Home, "kubeconfig"), Path.Combine(node.Home, "kubeconfig"));
        }

        await Task.WhenAll(
            Nodes.Zip(["0s", "10m"], (node, grace) => node.ShellAsync($"{OnHost}/node/join {grace}", Cancellation)));
        await Nodes[0].ShellAsync($"mke2fs -q -t ext4 {Shared.Path}", Cancellation);
        await ShellAsync("""until [ "$(kubectl get nodes | grep -cw Ready)" = 2 ]; do sleep 3; done""");
        Note("Kubernetes is ready");
    }

    /// <summary>Installs the chart, and declares fence devices and the group <c>share</c>.</summary>
    public override async Task FormAsync()
    {
        await File.WriteAllTextAsync(
            Path.Combine(Cluster.Admin.Host.Home, "values.yaml"), Manual("clusterName:"), Cancellation);
        await ShellAsync(
            $"cat {OnHost}/lab-values.yaml >>values.yaml; ln -s {LabPaths.RepositoryOnHost}/charts pki/ca.crt pki/admin.crt pki/admin.key .");
        var installing = ShellAsync(Manual("helm install"));
        await StartWitnessAsync(installing);
        Assert.Contains("hb0", await installing, StringComparison.Ordinal);
        await WaitUntilWholeAsync();
        Note("the chart is installed");
        await Cluster.FenceByIpmiAsync();
        await ShellAsync($"mkctl apply -f {OnHost}/share.yaml");
    }

    /// <summary>Replaces every pod by one of another tag.</summary>
    public async Task UpgradeAsync()
    {
        await ShellAsync(Manual("helm upgrade"));
        var images = await ShellAsync("kubectl get pods --output jsonpath='{.items[*].spec.containers[*].image}'");
        Assert.All(images.Split(' '), image => Assert.EndsWith(":next", image, StringComparison.Ordinal));
        await WaitUntilWholeAsync();
        Note("the chart is upgraded");
    }

    /// <summary>Deletes both pods of a node at once, which an upgrade does only by chance.</summary>
    public async Task ReplacePodsAsync(SystemdHost node)
    {
        await ShellAsync($"kubectl delete pods --field-selector spec.nodeName={node.Name}");
        await WaitUntilWholeAsync();
        Note($"the pods of {node.Name} are replaced");
    }

    /// <summary>Waits until all members are online, and the nodes have their drivers.</summary>
    public async Task WaitUntilWholeAsync()
    {
        foreach (var node in Nodes)
        {
            await Cluster.WaitForAsync(
                node.Name,
                status => status.Quorate && status.Nodes.Count(member => member.State == NodeState.Online) == 3
                    && status.Rings is [var ring] && ring.Peers.All(peer => peer.Heard),
                "every member online and heard");
        }

        await ShellAsync("kubectl wait pods --selector microkernel/node-group --for condition=Ready --timeout 10m");
    }

    /// <summary>Runs commands of the administrator, who has <c>kubectl</c>, <c>helm</c> and <c>mkctl</c>.</summary>
    public Task<string> ShellAsync(string script) => Cluster.Admin.ShellAsync(
        $"export KUBECONFIG=/run/host/kubeconfig PATH={LabPaths.RepositoryOnHost}/artifacts/tools/kubernetes/bin:$PATH\n{script}");

    /// <summary>Says in the test's output when something was reached.</summary>
    public void Note(string what) =>
        TestContext.Current.TestOutputHelper?.WriteLine($"{Stopwatch.GetElapsedTime(_begun):mm\\:ss} {what}");

    /// <summary>Returns the block of the chart's page that has these words.</summary>
    private static string Manual(string words) =>
        Block().Matches(File.ReadAllText(Path.Combine(LabPaths.Repository, "docs", "operator-guide", "kubernetes.md")))
            .Select(block => block.Groups[1].Value).Single(block => block.Contains(words, StringComparison.Ordinal));

    private static async Task RunHereAsync(params string[] line) =>
        (await Command.RunAsync(line, null, TimeSpan.FromMinutes(20), Cancellation)).EnsureSuccess();

    [GeneratedRegex(@"```\w+\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Block();

    private async Task StartWitnessAsync(Task installing)
    {
        await Task.WhenAny(installing, ShellAsync("until kubectl get secret microkernel-pki; do sleep 1; done"))
            .Unwrap();
        var witness = Lab["witness"];
        await RunHereAsync(
            "cp", "-R", Path.Combine(Cluster.Admin.Host.Home, "pki", witness.Name, "."),
            Path.Combine(witness.Home, "etc"));
        await StartAsync(
            ClusterPrograms.Core, "--config", "/etc/microkernel/microkerneld.yaml", "--raft-heartbeat", "500ms",
            "--raft-election", "5s");
        await StartAsync(ClusterPrograms.HeartbeatDriver);

        Task StartAsync(string program, params string[] arguments)
        {
            var service = new HostService(witness, program);
            service.Install([ClusterPrograms.OnHost(program), .. arguments]);
            return service.StartAsync(Cancellation);
        }
    }
}
