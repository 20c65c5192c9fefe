using Microkernel.Driver.V1;
using static Simulation.Cluster.Fields.Effect;

namespace Simulation.Cluster.Fields;

/// <summary>
/// The fields of Nodes, and of Rings as far as the heartbeat driver, whose own tests show what it does with them.
/// </summary>
internal static class NodeEffects
{
    private const string Addresses =
        "addresses: [{ node: n1, address: 10.0.0.1 }, { node: n2, address: 10.0.0.2 }, { node: n3, address: 10.0.0.3 }]";

    public static IEnumerable<Effect> All =>
    [
        new(
            "Node.id",
            "Node n2 = id: $; Resource a; Location a = resource: a, rules: [{ score: 10, when: { terms: [{ attribute: { attribute: '#id', comparison: Equal, value: '2' } }] } }]",
            Places, ("~", "a@n2"), ("2", "a@n2"), ("9", Refused)),
        new(
            "Node.role", "Node n1 = role: $; Resource a", Places, ("~", "a@n1"), ("Member", "a@n1"),
            ("Witness", "a@n2")),
        new("Node.standby", "Node n1 = standby: $", Places, ("~", "a@n1"), ("true", "a@n2"))
        {
            Before = s => s.Then("Resource a"),
        },
        new("Node.maintenance", "Node n1 = maintenance: $", s => s.Then(
            "Resource a = targetRole: Stopped").Places, ("~", "nothing"), ("true", "a@n1"))
        {
            Before = s => s.Then("Resource a"),
        },
        new("Node.leave", "Node n1 = leave: $", s =>
            $"{s.Places}; {s.Break("n1").Wait(8).Fencings}", ("~", "a@n1; power n1"), ("true", "a@n2; nothing"))
        {
            Before = s => s.Then("Resource a"),
        },
        new(
            "Node.addresses", "Node n4 = addresses: $", s => s.Wait(30).Apply("Resource a").Wait(10).Places,
            ("~", "nothing"), ("[10.0.0.4]", "a@n1"), ("[n4]", Refused), ("[10.0.0.4, 10.0.0.4]", Refused)),
        new(
            "Node.attributes",
            "Node n2 = attributes: $; Resource a; Location a = resource: a, rules: [{ score: 10, when: { terms: [{ attribute: { attribute: ssd, comparison: Defined } }] } }]",
            Places, ("~", "a@n1"), ("{ ssd: yes }", "a@n2")),
        new(
            "Node.utilization", "Node n2 = utilization: { cpu: $ }; Resource a = utilization: { cpu: 2 }", Places,
            ("1", "nothing"), ("2", "a@n2")),

        new("Ring.port", $"Ring ring = port: $, {Addresses}", s =>
            $"{Ring(s).Port}", ("5407", "5407"), ("5409", "5409")),
        new("Ring.mtu", $"Ring ring = mtu: $, {Addresses}", s => $"{Ring(s).Mtu}", ("576", "576"), ("9000", "9000")),
        new("Ring.multicast.address", $"Ring ring = multicast: $, {Addresses}", s => Ring(s).Multicast?.Address
            ?? "unicast",
            ("~", "unicast"), ("{ address: 239.192.7.1 }", "239.192.7.1")),
        new("Ring.multicast.ttl", $"Ring ring = multicast: {{ address: 239.192.7.1, ttl: $ }}, {Addresses}", s =>
            $"{Ring(s).Multicast.Ttl}", ("1", "1"), ("3", "3")),
        new(
            "Ring.addresses.node",
            "Ring second = addresses: [{ node: n1, address: 10.0.1.1 }, { node: $, address: 10.0.1.2 }]", Peers,
            ("n2", "n2 10.0.1.2"), ("n3", "n3 10.0.1.2")),
        new(
            "Ring.addresses.address",
            "Ring second = addresses: [{ node: n1, address: 10.0.1.1 }, { node: n2, address: $ }]", Peers,
            ("10.0.1.2", "n2 10.0.1.2"), ("10.0.1.12", "n2 10.0.1.12")),
    ];

    private static RingConfiguration Ring(Stage stage) => stage.Heartbeats.Rings[^1];

    private static string Peers(Stage stage) =>
        string.Join(' ', Ring(stage).Members.Select(member => $"{member.Node} {member.Address}"));
}
