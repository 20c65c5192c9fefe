using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Size;

/// <summary>Installs and fills the clusters that are measured.</summary>
internal static class Benchmarked
{
    public static ClusterOptions Options { get; } =
        new() { Name = "large", ConfigDirectory = "/etc/microkernel", UsesRingsOnly = true };

    public static LabTopology Topology(int hosts) => new(
        [LabTopology.Demo.Network(LabTopology.FirstRing)],
        [.. Enumerable.Range(1, hosts).Select(number => new HostSpec($"n{number}", number, [LabTopology.FirstRing]))]);

    /// <summary>Installs everything that the package <c>microkernel</c> runs.</summary>
    public static Cluster Install(Lab lab, CancellationToken ct)
    {
        var cluster = Cluster.Install(lab, Options, ct);
        foreach (var node in cluster.Nodes.Values)
        {
            foreach (var sidecar in ClusterPrograms.Sidecars.Where(one => ClusterPrograms.Find(one) is not null))
            {
                node.InstallDriver(sidecar);
            }
        }

        return cluster;
    }

    extension(Cluster cluster)
    {
        public IReadOnlyList<Host> Hosts => [.. cluster.Nodes.Values.Select(node => node.Host)];

        public Task ApplyAsync(IEnumerable<string> documents) =>
            cluster.Admin.ApplyAsync(string.Join("\n---\n", documents));

        /// <summary>Gives each host a fence device that leaves it off.</summary>
        public Task FenceByLabAsync() => cluster.ApplyAsync(cluster.Hosts.SelectMany(host => (string[])
        [
            $"kind: FenceDevice\nmetadata: {{ name: bmc{host.Spec.Number} }}\nspec: {{ agent: fence_lab }}",
            $"kind: FencingLevel\nmetadata: {{ name: {host.Name} }}\n"
                + $"spec: {{ node: {host.Name}, level: 1, devices: [{{ device: bmc{host.Spec.Number} }}], powerOn: false }}",
        ]));

        /// <summary>Declares resources that keep one of the <see cref="ServiceFiles"/> while they run.</summary>
        public Task DeclareAsync(int resources, string agent) => cluster.ApplyAsync(
            Enumerable.Range(1, resources).Select(number => $"kind: Resource\nmetadata: {{ name: r{number} }}\n"
                + $"spec: {{ agent: '{agent}', parameters: {{ state: {ServiceFiles.PathOf(number, 1)} }} }}"));
    }
}
