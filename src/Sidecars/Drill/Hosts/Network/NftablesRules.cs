using System.Text.Json.Nodes;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>Reads the output of <c>nft --json list ruleset</c>, by libnftables-json(5). Pure.</summary>
internal sealed class NftablesRules(JsonArray items)
{
    public static List<FirewallChain> Parse(string json) =>
        new NftablesRules(At(JsonNode.Parse(json), "nftables") as JsonArray ?? []).Chains();

    private List<FirewallChain> Chains()
    {
        var rules = All("rule").ToLookup(rule => (TableOf(rule), $"{rule["chain"]}"));
        var chains = All("chain").Select(chain => new FirewallChain(
            $"{chain["family"]}", TableOf(chain), $"{chain["name"]}", $"{chain["hook"]}", $"{chain["policy"]}" == "drop")
        {
            Cards = chain["dev"] is { } cards ? [.. Values(cards, "").OfType<string>()] : [],
        }).ToList();
        foreach (var chain in chains)
        {
            chain.Rules.AddRange(rules[(chain.Table, chain.Name)].SelectMany(RulesOf));
        }

        return chains;
    }

    /// <summary>A map of verdicts becomes a rule for each of its entries.</summary>
    private IEnumerable<FirewallRule> RulesOf(JsonObject rule)
    {
        var table = TableOf(rule);
        var conditions = new List<FirewallCondition>();
        foreach (var statement in (rule["expr"] as JsonArray ?? []).OfType<JsonObject>())
        {
            var (name, body) = statement.FirstOrDefault();
            if (name == "match")
            {
                conditions.Add(Condition(At(body, "left"), $"{At(body, "op")}", At(body, "right"), table));
            }
            else if (name == "vmap")
            {
                foreach (var entry in (Elements(At(body, "data"), table) ?? []).OfType<JsonArray>())
                {
                    if (Verdict(entry[1], [.. conditions, Condition(At(body, "key"), "==", entry[0], table)])
                        is { } one)
                    {
                        yield return one;
                    }
                }
            }
            else if (Verdict(statement, [.. conditions]) is { } decided)
            {
                yield return decided;
            }
            else if (name is not ("counter" or "log"))
            {
                conditions.Add(FirewallCondition.Unknown);
            }
        }
    }

    private static FirewallRule? Verdict(JsonNode? statement, List<FirewallCondition> conditions) =>
        (statement as JsonObject)?.FirstOrDefault() switch
        {
            ("accept" or "queue", _) => new(conditions, "accept"),
            ("drop" or "reject", _) => new(conditions, "drop"),
            ("dnat" or "redirect", _) => new([.. conditions, new("", "state", ["new"], false)], "drop"),
            ("return", _) => new(conditions, "return"),
            (("jump" or "goto") and var how, var body) => new(conditions, how, $"{At(body, "target")}"),
            _ => null,
        };

    private FirewallCondition Condition(JsonNode? left, string comparison, JsonNode? right, string table)
    {
        var payload = At(left, "payload");
        var field = At(payload, "field") ?? At(At(left, "meta") ?? At(left, "ct"), "key");
        var values = Values(right, table).ToList();
        var isLinkType = payload is null && $"{field}" == "protocol";
        return field is null || isLinkType || comparison is not ("==" or "!=" or "in") || values.Contains(null)
            ? FirewallCondition.Unknown
            : new($"{At(payload, "protocol")}", $"{field}", [.. values.OfType<string>()], comparison == "!=");
    }

    /// <summary>Null stands for a value that is not understood.</summary>
    private IEnumerable<string?> Values(JsonNode? node, string table) =>
        Elements(node, table) is { } elements ? elements.SelectMany(element => Values(element, table))
        : node is JsonValue ? [$"{node}"]
        : At(node, "prefix") is { } prefix ? [$"{At(prefix, "addr")}/{At(prefix, "len")}"]
        : At(node, "range") is JsonArray range ? [$"{range[0]}..{range[1]}"]
        : At(At(node, "elem"), "val") is { } value ? Values(value, table)
        : [null];

    private JsonArray? Elements(JsonNode? node, string table) => node is JsonValue && $"{node}" is ['@', .. var name]
        ? All("set").Concat(All("map")).FirstOrDefault(set => TableOf(set) == table && $"{set["name"]}" == name)
            ?["elem"] as JsonArray ?? []
        : (At(node, "set") ?? node) as JsonArray;

    private IEnumerable<JsonObject> All(string kind) => items.Select(item => At(item, kind)).OfType<JsonObject>();

    private static string TableOf(JsonObject item) => $"nftables table {item["family"]} {item["table"]}";

    private static JsonNode? At(JsonNode? node, string name) => (node as JsonObject)?[name];
}
