using System.Text;
using Microkernel.Model.Manifests;
using Simulation.Cluster.Hosts;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster;

/// <summary>
/// What the simulated clusters run: a group, a pair of resources that an order and a colocation bind, and a replicated disk with the
/// guest that needs it promoted.
/// </summary>
internal static class ClusterManifest
{
    /// <summary>A resource that runs on every host; on one of them it is promoted.</summary>
    public const string Replica = "replica";

    /// <summary>The promoted role of <see cref="Replica"/>, which the world knows as something that is active by itself.</summary>
    public const string Promoted = "promoted replica";

    /// <summary>All resources, each after what it stands on.</summary>
    public static readonly IReadOnlyList<string> Resources =
        ["address", "disk", "web", "database", "application", "mail", Replica, "guest"];

    /// <summary>What must be active on one host, once all is well.</summary>
    public static readonly IReadOnlyList<string> Once = [.. Resources.Where(resource => resource != Replica), Promoted];

    private static readonly Dictionary<string, string[]> Stands = new()
    {
        ["disk"] = ["address"],
        ["web"] = ["address", "disk"],
        ["application"] = ["database"],
        [Promoted] = [Replica],
        ["guest"] = [Promoted],
    };

    /// <summary>What must be active on the same host before a resource is.</summary>
    public static IEnumerable<string> Below(string resource) => Stands.GetValueOrDefault(resource) ?? [];

    /// <summary>What must not be active on the same host any more when a resource stops.</summary>
    public static IEnumerable<string> Above(string resource) =>
        Stands.Where(pair => pair.Value.Contains(resource)).Select(pair => pair.Key);

    /// <summary>The objects of a cluster of some hosts.</summary>
    public static IReadOnlyList<Object> Of(IReadOnlyList<SimulatedHost> hosts)
    {
        var text = new StringBuilder(
            """
            kind: Cluster
            metadata: { name: cluster }
            spec: { operationTimeout: 10s, monitorInterval: 5s, postJoinDelay: 5s, priorityFencingDelay: 1s }
            ---
            kind: FenceDevice
            metadata: { name: power }
            spec: { agent: fence_model, timeout: 10s }
            ---
            kind: Group
            metadata: { name: shop }
            spec: { members: [address, disk, web] }
            ---
            kind: Order
            metadata: { name: database-first }
            spec: { first: database, then: application }
            ---
            kind: Colocation
            metadata: { name: application-there }
            spec: { resource: application, with: database, score: INFINITY }
            ---
            kind: Order
            metadata: { name: promoted-first }
            spec: { first: replica, then: guest, firstAction: Promote, thenAction: Start }
            ---
            kind: Colocation
            metadata: { name: guest-there }
            spec: { resource: guest, with: replica, withRole: Promoted, score: INFINITY }

            """);
        foreach (var resource in Resources)
        {
            var clone = resource == Replica ? ", clone: { notify: true, promotable: { max: 1 } }" : "";
            text.Append($"---\nkind: Resource\nmetadata: {{ name: {resource} }}\nspec: {{ agent: 'model:{resource}'{clone} }}\n");
        }

        foreach (var host in hosts.Where(host => !host.IsWitness))
        {
            text.Append(
                $"---\nkind: FencingLevel\nmetadata: {{ name: {host.Name} }}\n"
                + $"spec: {{ node: {host.Name}, level: 1, devices: [{{ device: power }}], powerOn: true }}\n");
        }

        text.Append("---\nkind: Ring\nmetadata: { name: ring }\nspec:\n  addresses:\n");
        foreach (var host in hosts)
        {
            text.Append($"    - {{ node: {host.Name}, address: 10.0.0.{host.Id} }}\n");
        }

        return [.. ManifestReader.Read(text.ToString()).Select(manifest => manifest.Object)];
    }
}
