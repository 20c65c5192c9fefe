using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>A cluster of the lab with two rings, a fence device and the drill sidecar on each node.</summary>
public sealed class DrilledCluster(Cluster cluster)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public Cluster Cluster => cluster;

    public Lab Lab => cluster.Lab;

    public int DriversOfEach { get; set; } = 5;

    /// <summary>
    /// Gets the device and the levels of a sound cluster. Each host reaches the BMC by a link of its own.
    /// </summary>
    public string Fencing => Device("") + string.Concat(
        cluster.Nodes.Keys.Where(node => node != CoreConfiguration.Witness).Select(node => Level(node, 1, "bmc")));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static string Device(string more) =>
        Object("FenceDevice", "bmc", $"agent: fence_lab, parameters: {{ socket: /run/host/bmc }}, {more}");

    public static string Level(string node, int level, string device, bool powerOn = false) =>
        Object(
            "FencingLevel", $"{node}-{level}",
            $"node: {node}, level: {level}, devices: [{{ device: {device} }}], powerOn: {(powerOn ? "true" : "false")}");

    public static string Object(string kind, string name, string spec) =>
        $"---\nkind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}\n";

    /// <summary>Boots the hosts, and declares rings and fencing.</summary>
    public static async Task<DrilledCluster> FormAsync(Lab lab, params string[] drillOptions)
    {
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        var drilled = new DrilledCluster(Cluster.Install(lab, "drilled"));
        foreach (var node in drilled.Cluster.Nodes.Values)
        {
            node.InstallDrill(drillOptions);
            File.CreateSymbolicLink(Path.Combine(node.Host.Home, "bmc"), "/run/lab/bmc.sock");
        }

        await lab.TurnOnAsync(Cancellation);
        var first = drilled.Cluster.Nodes.Keys.First();
        await drilled.Cluster.WaitUntilFormedAsync(first, Patience * 2);
        var rings = ((string[])[LabTopology.FirstRing, LabTopology.SecondRing])
            .Select(ring => Object("Ring", ring, "addresses: [" + string.Join(
            ", ",
            drilled.Cluster.Nodes.Values.Select(
                node => $"{{ node: {node.Name}, address: {lab.Topology.Network(ring).AddressOf(node.Host.Spec)} }}"))
                + "]"));
        await drilled.ApplyAsync(first, string.Concat(rings) + drilled.Fencing);
        return drilled;
    }

    /// <summary>Runs <c>mkctl</c> on a node, and shows what it printed for people.</summary>
    public async Task<CommandResult> MkctlAsync(string node, params string[] arguments) =>
        Shown(await cluster[node].MkctlAsync(arguments), arguments);

    /// <summary>Runs <c>mkctl</c> on the client's host, as an administrator at a desk.</summary>
    public async Task<CommandResult> FromDeskAsync(params string[] arguments)
    {
        var (desk, pki) = (Lab["client"], Cluster.AdminPki(Lab));
        foreach (var file in (string[])[pki.Authorities, pki.AdminCertificate, pki.AdminKey])
        {
            File.Copy(file, Path.Combine(desk.Home, Path.GetFileName(file)), overwrite: true);
        }

        var servers = cluster.Nodes.Values.Select(node => Lab.Topology.Network(LabTopology.Service)
            .AddressOf(node.Host.Spec));
        string[] line =
        [
            ClusterPrograms.OnHost(ClusterPrograms.Client), "--server", string.Join(',', servers),
            "--ca", "/run/host/ca.crt", "--cert", "/run/host/admin.crt", "--key", "/run/host/admin.key", .. arguments,
        ];
        return Shown(await desk.ExecuteAsync(line, Patience * 4, Cancellation), arguments);
    }

    public async Task<CommandResult> ApplyAsync(string node, string manifest, params string[] options)
    {
        await File.WriteAllTextAsync(Path.Combine(cluster[node].Host.Home, "declared.yaml"), manifest, Cancellation);
        return (await cluster[node].MkctlAsync(["apply", "-f", "/run/host/declared.yaml", .. options])).EnsureSuccess();
    }

    public async Task<DrillReport> DrillAsync(string node) =>
        DrillReport.Parser.ParseJson((await cluster[node].MkctlAsync("drill", "-o", "json")).EnsureSuccess().Output);

    public async Task ShellAsync(string host, string script) =>
        (await Lab[host].ExecuteAsync(["sh", "-ec", script], null, Cancellation)).EnsureSuccess();

    public async Task<bool> HoldsAsync(string host, string condition) =>
        (await Lab[host].ExecuteAsync(["sh", "-c", condition], null, Cancellation)).ExitCode == 0;

    /// <summary>Returns whether a host serves the current content of a resource, by its own files.</summary>
    public Task<bool> ServesAsync(string host, string resource) =>
        HoldsAsync(host, $"grep -qx current /run/site-{resource}");

    public Task<GetStatusResponse> WaitForAsync(string node, Func<GetStatusResponse, bool> fits, string expected) =>
        cluster.WaitForAsync(node, fits, expected, Patience);

    /// <summary>Waits until all nodes vote, hear each other and have all their drivers, and everything runs.</summary>
    public async Task WaitUntilWholeAsync()
    {
        foreach (var node in cluster.Nodes.Keys)
        {
            await WaitForAsync(
                node,
                status => status is { Quorate: true, Transition: null } && status.Voters == cluster.Nodes.Count
                    && status.Nodes.All(one => one.State == NodeState.Online
                        && one.Drivers.Count(driver => driver.State == DriverState.Active) == DriversOfEach)
                    && status.Rings.SelectMany(ring => ring.Peers).All(peer => peer.Heard)
                    && status.Resources.All(resource => resource.State == RunState.Started),
                "a whole cluster");
        }
    }

    /// <summary>Asserts that the drill finds nothing at all.</summary>
    public async Task AssertSoundAsync(string node)
    {
        var report = await DrillAsync(node);
        Assert.Empty(report.Findings);
        Assert.Equal(cluster.Nodes.Keys.Select(_ => DrillVerdict.Survives), report.Losses.Select(loss => loss.Verdict));
    }

    /// <summary>Cuts the power of a host, without a word to the cluster.</summary>
    public Task CutPowerAsync(string host) => Lab.Bmc.TurnOffAsync(host, Cancellation);

    public static void Show(string text) => TestContext.Current.TestOutputHelper?.WriteLine(text);

    private static CommandResult Shown(CommandResult result, string[] arguments)
    {
        Show($"$ mkctl {string.Join(' ', arguments)}\n{result.Error}{result.Output}[{result.ExitCode}]");
        return result;
    }
}
