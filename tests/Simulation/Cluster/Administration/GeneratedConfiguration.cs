using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Administration;

/// <summary>What an administered cluster begins with.</summary>
internal static class GeneratedConfiguration
{
    private static readonly string[] Shapes =
    [
        "parameters: { id: x }", "parameters: { id: x }", "parameters: { config: /etc/one }", "allowMigrate: true",
        "clone: { promotable: { max: 1 } }", "clone: { max: 2 }", "clone: { max: 2, globallyUnique: true }",
    ];

    /// <summary>Settings, nodes, a ring and fencing with which some hosts work.</summary>
    public static IReadOnlyList<Object> Infrastructure(IEnumerable<SimulatedHost> hosts) => Stage.Read(string.Join(';',
    [
        "Cluster cluster = heartbeatInterval: 500ms, heartbeatTimeout: 2s, operationTimeout: 10s, monitorInterval: 5s, "
            + "coreTimeout: 15s, priorityFencingDelay: 2s",
        "FenceDevice power = agent: fence_model, timeout: 5s",
        $"Ring ring = addresses: [{string.Join(',', hosts.Select(host => $"{{ node: {host.Name}, address: 10.0.0.{host.Id} }}"))}]",
        .. hosts.Select(host => $"Node {host.Name} = id: {host.Id}, role: {(host.IsWitness ? "Witness" : "Member")}"),
        .. hosts.Where(host => !host.IsWitness)
            .Select(host => $"FencingLevel {host.Name} = node: {host.Name}, level: 1, devices: [{{ device: power }}]"),
    ]));

    /// <summary>Resources of several shapes, and whatever drawn objects are valid beside them.</summary>
    public static IReadOnlyList<Object> Draw(Random random, IEnumerable<SimulatedHost> hosts)
    {
        List<Object> objects =
        [
            .. Infrastructure(hosts),
            .. Stage.Read("File a = path: /etc/one, text: x; Secret a = values: { key: one }"),
            .. "abcd"[..random.Next(2, 5)]
                .SelectMany(name => Stage.Read($"Resource {name} = {random.Pick<string>(Shapes)}")),
        ];
        for (var tries = random.Next(8); tries > 0; tries--)
        {
            var declared = ClusterSnapshot.Empty.Objects.AddRange(objects.ToDictionary(ObjectCodec.Key));
            var drawn = new MessageDrawer(random, new ClusterSnapshot { Objects = declared })
                .Create(random.Pick(Kind.Resource, Kind.Group, Kind.Location, Kind.Colocation, Kind.Order));
            if (ObjectValidator.ValidateSet([.. objects, drawn]).Count == 0)
            {
                objects.Add(drawn);
            }
        }
        return objects;
    }
}
