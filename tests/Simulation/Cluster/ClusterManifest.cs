using System.Text;
using Microkernel.Manifests;
using Simulation.Cluster.Faults;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster;

/// <summary>
/// What the simulated clusters run: a group, a pair of resources that an order and a colocation bind, and a replicated
/// disk with the guest that needs it promoted.
/// </summary>
internal static class ClusterManifest
{
    /// <summary>A resource that runs on every host; on one of them it is promoted.</summary>
    public const string Replica = "replica";

    /// <summary>
    /// The promoted role of <see cref="Replica"/>, which the world knows as something that is active by itself.
    /// </summary>
    public const string Promoted = "promoted replica";

    /// <summary>All resources, each after its dependencies.</summary>
    public static readonly IReadOnlyList<string> Resources =
        ["address", "disk", "web", "database", "application", "mail", Replica, "guest"];

    /// <summary>What must be active on one host, once all is well.</summary>
    public static readonly IReadOnlyList<string> Once = [.. Resources.Where(resource => resource != Replica), Promoted];

    /// <summary>What declares five minutes for its start and stop, in worlds with slow agents.</summary>
    public static readonly IReadOnlyList<string> Slow = ["disk", "database"];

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

    /// <summary>The objects of a world's cluster.</summary>
    public static IReadOnlyList<Object> Of(ClusterWorld world)
    {
        var hosts = world.Hosts;
        var text = new StringBuilder(
            """
            kind: Cluster
            metadata: { name: cluster }
            spec: { operationTimeout: 10s, monitorInterval: 5s, postJoinDelay: 5s, priorityFencingDelay: 1s }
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
            var more = resource == Replica ? ", clone: { notify: true, promotable: { max: 1 } }"
                : resource == "mail" && world.Has(Hazards.Migration) ? ", allowMigrate: true"
                : Slow.Contains(resource) && world.Has(Hazards.SlowAgents)
                    ? ", operations: [{ operation: start, timeout: 5m }, { operation: stop, timeout: 5m }]"
                : "";
            Add("Resource", resource, $"agent: 'model:{resource}'{more}");
        }

        var takesStorage = world.Has(Hazards.StorageFencing);
        Add("FenceDevice", "power", $"agent: fence_model, timeout: 10s, unfence: {takesStorage}");
        if (world.Has(Hazards.Watchdog))
        {
            Add("FenceDevice", "watchdog", world.HasArbiter
                ? "agent: arbiter, parameters: { disks: /dev/model }"
                : "agent: watchdog");
        }

        foreach (var host in hosts.Where(host => !host.IsWitness))
        {
            Add(
                "FencingLevel", host.Name,
                $"node: {host.Name}, level: 1, devices: [{{ device: power }}], powerOn: {!takesStorage}");
            if (world.Has(Hazards.Watchdog))
            {
                Add(
                    "FencingLevel", $"{host.Name}-2",
                    $"node: {host.Name}, level: 2, devices: [{{ device: watchdog }}]");
            }
        }

        text.Append("---\nkind: Ring\nmetadata: { name: ring }\nspec:\n  addresses:\n");
        foreach (var host in hosts)
        {
            text.Append($"    - {{ node: {host.Name}, address: 10.0.0.{host.Id} }}\n");
        }

        return [.. ManifestReader.Read(text.ToString()).Select(manifest => manifest.Object)];

        void Add(string kind, string name, string spec) =>
            text.Append($"---\nkind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}\n");
    }
}
