using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Size;

/// <summary>Hosts that become a cluster as a user's do: by <c>mkctl init</c> and <c>join</c>.</summary>
/// <param name="lab">The nodes are its hosts on the first ring.</param>
/// <param name="isWholePackage">Whether they also run the other sidecars of the package <c>microkernel</c>.</param>
internal sealed class JoinedCluster(Lab lab, bool isWholePackage = false)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public Lab Lab => lab;

    /// <summary>Gets the command that runs each daemon. Default: none, so a daemon that ends stays down.</summary>
    public IReadOnlyList<string> Supervisor { get; init; } = [];

    public IReadOnlyList<Host> Hosts { get; } =
        [.. lab.Topology.Hosts.Where(host => RingsOf(host).Any()).Select(host => lab[host.Name])];

    public static LabTopology Topology(int hosts) => new(
        [LabTopology.Demo.Network(LabTopology.FirstRing)],
        [.. Enumerable.Range(1, hosts).Select(number => new HostSpec($"n{number}", number, [LabTopology.FirstRing]))]);

    /// <summary>Boots the hosts with their drivers, and takes them in one after the other.</summary>
    public async Task FormAsync(CancellationToken ct)
    {
        var token = "";
        foreach (var host in Hosts)
        {
            Install(host, ClusterPrograms.HeartbeatDriver);
            Install(host, ClusterPrograms.OcfDriver);
            Install(host, ClusterPrograms.FencingDriver, "--agent-dir", "/run/lab/agents");
            Install(host, ClusterPrograms.Journal, "--directory", "/run/host/journal");
            if (isWholePackage)
            {
                Install(host, ClusterPrograms.Drill);
                Install(host, ClusterPrograms.Notify, "--directory", "/run/host/notify");
                Install(host, ClusterPrograms.SignIn);
            }

            if (isWholePackage && ClusterPrograms.Find(ClusterPrograms.Jobs) is not null)
            {
                Install(host, ClusterPrograms.Jobs);
            }

            await host.TurnOnAsync(ct);
            var address = string.Join(
                ',', RingsOf(host.Spec).Select(ring => lab.Topology.Network(ring).AddressOf(host.Spec)));
            Install(host, ClusterPrograms.Core, "--config", "/etc/microkernel/microkerneld.yaml",
                "--driver-manifests", "/run/host/drivers.d");
            var enter = $"{(token.Length == 0 ? "mkctl init large" : token)} --address {address}";
            // On a busy machine, the first node may not answer within the 5 s that a join allows.
            await ShellAsync(host, $"{enter} || {enter} || {enter}\n"
                + $"sh /run/services/service start {ClusterPrograms.Core}", ct);
            token = host == Hosts[^1] ? "" : await ShellAsync(
                Hosts[0],
                $"until mkctl node add n{host.Spec.Number + 1}; do sleep 0.2; done | grep -o 'mkctl join.*'", ct);
        }
    }

    /// <summary>Runs a script on a host, with <c>mkctl</c> in its path, and returns what it printed.</summary>
    public static async Task<string> ShellAsync(Host host, string script, CancellationToken ct)
    {
        var folder = Path.GetDirectoryName(ClusterPrograms.OnHost(ClusterPrograms.Client));
        return (await host.ExecuteAsync(["sh", "-ec", $"PATH={folder}:$PATH\n{script}"], Patience, ct))
            .EnsureSuccess().Output.Trim();
    }

    /// <summary>Applies manifests.</summary>
    public async Task ApplyAsync(IEnumerable<string> documents, CancellationToken ct)
    {
        await File.WriteAllTextAsync(
            Path.Combine(lab.Directory, "shared", "size.yaml"), string.Join("\n---\n", documents) + '\n', ct);
        await ShellAsync(Hosts[0], "mkctl apply -f /run/lab/size.yaml", ct);
    }

    /// <summary>Gives each host a fence device that leaves it off.</summary>
    public Task FenceByLabAsync(CancellationToken ct) => ApplyAsync(Hosts.SelectMany(host => (string[])
    [
        $"kind: FenceDevice\nmetadata: {{ name: bmc{host.Spec.Number} }}\nspec: {{ agent: fence_lab }}",
        $"kind: FencingLevel\nmetadata: {{ name: {host.Name} }}\n"
            + $"spec: {{ node: {host.Name}, level: 1, devices: [{{ device: bmc{host.Spec.Number} }}], powerOn: false }}",
    ]), ct);

    /// <summary>Declares resources that keep one of the <see cref="ServiceFiles"/> while they run.</summary>
    public Task DeclareAsync(int resources, string agent, CancellationToken ct) => ApplyAsync(
        Enumerable.Range(1, resources).Select(number => $"kind: Resource\nmetadata: {{ name: r{number} }}\n"
            + $"spec: {{ agent: '{agent}', parameters: {{ state: {ServiceFiles.PathOf(number, 1)} }} }}"),
        ct);

    private static IEnumerable<string> RingsOf(HostSpec host) =>
        host.Networks.Intersect([LabTopology.FirstRing, LabTopology.SecondRing]);

    private void Install(Host host, string program, params string[] arguments) =>
        new HostService(host, program).Install([.. Supervisor, ClusterPrograms.OnHost(program), .. arguments]);
}
