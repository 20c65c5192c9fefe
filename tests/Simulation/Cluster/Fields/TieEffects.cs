using Microkernel.Driver.V1;
using static Simulation.Cluster.Fields.Effect;

namespace Simulation.Cluster.Fields;

/// <summary>The fields of Colocations and Orders.</summary>
internal static class TieEffects
{
    /// <summary>Left alone, they run on n1, n2 and n3.</summary>
    private const string Three = """
        Resource a; Resource b; Resource c;
        Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n2, score: 20; Location c = resource: c, node: n3, score: 30
        """;

    private const string Two =
        "Resource a; Resource b; Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n2, score: 20";

    /// <summary>On n1 promoted, on n2 not; a prefers n3, then n2.</summary>
    private const string Beside = """
        Resource p = clone: { max: 2, promotable: {} }; Location p = resource: p, node: n3, score: -INFINITY;
        Resource a; Location a3 = resource: a, node: n3, score: 2; Location a2 = resource: a, node: n2, score: 1
        """;

    /// <summary>They are promoted, a on n1 and b on n2.</summary>
    private const string Roles = """
        Resource a = clone: { max: 1, promotable: {} }; Resource b = clone: { max: 1, promotable: {}, interleave: false };
        Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n2, score: 20
        """;

    private const string StopAll = "Cluster cluster = stopAllResources: true";

    public static IEnumerable<Effect> All =>
        [.. Colocations, .. Orders.Select(effect => effect.Objects.StartsWith(Roles, StringComparison.Ordinal)
            // Unless it waits, b is done before a's first action has ended.
            ? effect with { Before = s => s.Bench.Milliseconds = request =>
                request is { Resource: "a", Action: not ResourceAction.Monitor } ? 3000 : null }
            : effect)];

    private static Effect[] Colocations =>
    [
        new(
            "Colocation.resource", $"{Three}; Colocation t = resource: $, with: c, score: INFINITY", Places,
            ("a", "a@n3 b@n2 c@n3"), ("b", "a@n1 b@n3 c@n3")),
        new(
            "Colocation.with", $"{Three}; Colocation t = resource: a, with: $, score: INFINITY", Places,
            ("b", "a@n2 b@n2 c@n3"), ("c", "a@n3 b@n2 c@n3")),
        new(
            "Colocation.score", $"{Two}; Colocation t = resource: a, with: b, score: $", Places, ("5", "a@n1 b@n2"),
            ("50", "a@n2 b@n2"), ("INFINITY", "a@n2 b@n2")),
        new(
            "Colocation.withRole", $"{Beside}; Colocation t = resource: a, with: p, score: INFINITY, withRole: $",
            Places, LeaderRoles),
        new(
            "Colocation.resourceRole",
            "Resource p = clone: { promotable: {} }; Resource a; Location a = resource: a, node: n1, score: INFINITY; Colocation t = resource: p, with: a, score: -INFINITY, resourceRole: $",
            Places, ("~", "a@n1 p@n2* p@n3"), ("Started", "a@n1 p@n2* p@n3"), ("Promoted", "a@n1 p@n1 p@n2* p@n3"),
            ("Unpromoted", "a@n1 p@n2* p@n3"), ("Stopped", Refused)),
        new("Colocation.nodeAttribute", $$"""
            {{Two}}; Node n1 = attributes: { rack: left }; Node n2 = attributes: { rack: left }; Node n3 = attributes: { rack: right };
            Colocation t = resource: a, with: b, score: INFINITY, nodeAttribute: $
            """, Places, ("~", "a@n2 b@n2"), ("rack", "a@n1 b@n2")),
        new(
            "Colocation.influence",
            "Resource a = migrationThreshold: 1; Resource b; Colocation t = resource: a, with: b, score: INFINITY, influence: $",
            s => s.Kill("a", "n1").Places, ("~", "a@n2 b@n2"), ("false", "b@n1")),
        new("Colocation.sets.resources", $"{Three}; Colocation t = score: INFINITY, sets: [{{ resources: $ }}]", Places,
            ("[a, b]", "a@n2 b@n2 c@n3"), ("[a, b, c]", "a@n3 b@n3 c@n3")),
        new(
            "Colocation.sets.sequential",
            $"{Three}; Colocation t = score: INFINITY, sets: [{{ resources: [a, b], sequential: $ }}]", Places,
            ("~", "a@n2 b@n2 c@n3"), ("false", "a@n1 b@n2 c@n3")),
        new(
            "Colocation.sets.role",
            $"{Beside}; Colocation t = score: INFINITY, sets: [{{ resources: [a] }}, {{ resources: [p], role: $ }}]",
            Places, LeaderRoles),
    ];

    private static (string, string)[] LeaderRoles =>
        [
            ("~", "a@n2 p@n1* p@n2"), ("Started", "a@n2 p@n1* p@n2"), ("Unpromoted", "a@n2 p@n1* p@n2"),
            ("Promoted", "a@n1 p@n1* p@n2"), ("Stopped", Refused),
        ];

    private static Effect[] Orders =>
    [
        new("Order.first", $"{Three}; Order o = first: $, then: c", s => s.Then(
            "Resource a = targetRole: Stopped", force: true).Actions,
            ("a", "stop c@n3, stop a@n1"), ("b", "stop a@n1")),
        new("Order.then", $"{Three}; Order o = first: a, then: $", s => s.StartedAfter("a"), ("b", "b"), ("c", "c")),
        new("Order.kind", $"{Two}; Order o = first: a, then: b, kind: $", s =>
            $"{s.Actions}; {s.Then("Resource a = targetRole: Stopped", force: true).Places}",
            ("~", "start a@n1, start b@n2; nothing"), ("Mandatory", "start a@n1, start b@n2; nothing"),
            ("Optional", "start a@n1, start b@n2; b@n2"),
            ("Serialize", "start a@n1, start b@n2; b@n2")),
        new("Order.kind", $"{Two}; Order o = first: a, then: b, kind: $", s =>
            s.Then(StopAll).Actions, ("Optional", "stop b@n2, stop a@n1"), ("Serialize", "stop a@n1, stop b@n2")),
        new("Order.symmetrical", $"{Two}; Order o = first: a, then: b, symmetrical: $", s => s.Then(StopAll).Actions,
            ("~", "stop b@n2, stop a@n1"), ("false", "stop a@n1 + stop b@n2")),
        new(
            "Order.firstAction",
            $"{Roles}; Order o = first: a, then: b, firstAction: $, thenAction: Start, symmetrical: false",
            Precedes, ("Start", "start a, start b"), ("Promote", "promote a, start b")),
        new(
            "Order.firstAction",
            $"{Roles}; Order o = first: a, then: b, firstAction: $, thenAction: Demote, symmetrical: false",
            s => Precedes(s.Then(StopAll)),
            ("Demote", "demote a, demote b"), ("Stop", "stop a, demote b")),
        new(
            "Order.thenAction",
            $"{Roles}; Order o = first: a, then: b, firstAction: Promote, thenAction: $, symmetrical: false", Precedes,
            ("~", "promote a, promote b"), ("Start", "promote a, start b"), ("Promote", "promote a, promote b")),
        new(
            "Order.thenAction",
            $"{Roles}; Order o = first: a, then: b, firstAction: Stop, thenAction: $, symmetrical: false",
            s => Precedes(s.Then(StopAll)),
            ("Demote", "stop a, demote b"), ("Stop", "stop a, stop b")),
        new(
            "Order.requireAll",
            "Resource a = clone: { max: 2, ordered: true }; Resource b; Location b = resource: b, node: n3, score: 10; Order o = first: a, then: b, requireAll: $",
            Actions, ("~", "start a@n1, start a@n2, start b@n3"), ("false", "start a@n1, start a@n2 + start b@n3")),
        new("Order.sets.resources", $"{Three}; Order o = sets: [{{ resources: $ }}]", Actions,
            ("[a, b, c]", "start a@n1, start b@n2, start c@n3"), ("[c, b, a]", "start c@n3, start b@n2, start a@n1")),
        new(
            "Order.sets.sequential",
            $"{Three}; Order o = sets: [{{ resources: [a, b], sequential: $ }}, {{ resources: [c] }}]", Actions,
            ("~", "start a@n1, start b@n2, start c@n3"), ("false", "start a@n1 + start b@n2, start c@n3")),
        new(
            "Order.sets.requireAll",
            $"{Three}; Order o = sets: [{{ resources: [a, b], sequential: false, requireAll: $ }}, {{ resources: [c] }}]",
            s => s.Then("Resource a = targetRole: Stopped", force: true).Places,
            ("~", "b@n2"), ("false", "b@n2 c@n3")),
        new(
            "Order.sets.action",
            $"{Roles}; Order o = symmetrical: false, sets: [{{ resources: [a], action: $ }}, {{ resources: [b] }}]",
            Precedes,
            ("~", "start a, start b"), ("Start", "start a, start b"), ("Promote", "promote a, start b")),
        new(
            "Order.sets.action",
            $"{Roles}; Order o = symmetrical: false, sets: [{{ resources: [a], action: $ }}, {{ resources: [b], action: Demote }}]",
            s => Precedes(s.Then(StopAll)), ("Demote", "demote a, demote b"), ("Stop", "stop a, demote b")),
    ];

    /// <summary>The first action of b that waited for one of a, and the last of a that had ended by then.</summary>
    private static string Precedes(Stage stage)
    {
        var changes = stage.Calls.Where(call => call.Request.Action != ResourceAction.Monitor)
            .ToLookup(call => call.Request.Resource);
        return (
            from then in changes["b"]
            from first in changes["a"].Where(call => call.EndedMs <= then.BeganMs).TakeLast(1)
            select $"{first.Request.Action} a, {then.Request.Action} b".ToLowerInvariant()).FirstOrDefault("nothing");
    }
}
