using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.AnsibleRole;

/// <summary>
/// Puts the variables of the role ha_cluster, as its README describes them, into commands of pcs. A word that is null
/// is left out.
/// </summary>
internal sealed class RoleCommands(RoleVariable all)
{
    private readonly List<ShellCommand> _commands = [];

    public List<ShellCommand> Translate()
    {
        var nodes = Variable("node_options");
        if (!nodes.IsComputed && nodes.Items.Count > 0)
        {
            Add(nodes, "cluster setup", Setup);
        }

        Each(nodes, "node attribute", node => [node["node_name"].Text, .. FirstSet(node["attributes"])]);
        Each(nodes, "node utilization", node => [node["node_name"].Text, .. FirstSet(node["utilization"])]);
        Add(Variable("cluster_properties"), "property set", FirstSet);
        Defaults(Variable("resource_defaults"), "resource defaults set create");
        Defaults(Variable("resource_operation_defaults"), "resource op defaults set create");
        Resources();
        Each(Variable("stonith_levels"), "stonith level add", level =>
        [
            level["level"].Text,
            level["target"].Text ?? Behind("regexp%", level["target_pattern"])
                ?? Behind($"attrib%{level["target_attribute"].Text}=", level["target_value"]),
            .. Ids(level),
        ]);
        Constraints();

        // Without a pair, these would only show something.
        return _commands.FindAll(command => command.Damage is not null
            || command.Words[2].Text is not ("attribute" or "utilization" or "meta" or "set")
            || command.Words[^1].Text.Contains('='));
    }

    private static string? Behind(string prefix, RoleVariable value) => value.Text is { } text ? prefix + text : null;

    private static bool? Flag(RoleVariable value) =>
        value.Text is { } text ? text.ToUpperInvariant() is "TRUE" or "YES" or "ON" : null;

    private static string?[] Ids(RoleVariable owner) => [.. owner["resource_ids"].Items.Select(id => id.Text)];

    private static string?[] Pairs(RoleVariable list) =>
        [.. list.Items.Select(pair => $"{pair["name"].Text}={pair["value"].Text}")];

    // The role takes no further set.
    private static string?[] FirstSet(RoleVariable sets) => sets.Items is [var first, ..] ? Pairs(first["attrs"]) : [];

    private static string?[] Options(RoleVariable constraint) =>
        [Behind("id=", constraint["id"]), .. Pairs(constraint["options"])];

    private static string?[] Resource(RoleVariable resource, string state) =>
        [resource[state].Text, resource["id"].Text];

    private static string?[]? Sets(RoleVariable constraint) => constraint["resource_sets"].Items is [_, ..] sets
        ? [
            .. sets.SelectMany(set => (string?[])["set", .. Ids(set), .. Pairs(set["options"])]),
            "setoptions", Behind("ticket=", constraint["ticket"]), .. Options(constraint),
        ]
        : null;

    private static string?[] Location(RoleVariable location)
    {
        var resource = location["resource"]["id"].Text ?? Behind("regexp%", location["resource"]["pattern"]);
        var node = location["node"].Text;
        var options = Pairs(location["options"]);
        return node is not null
            ? ["add", location["id"].Text ?? $"location-{resource}-{node}", resource, node, .. options]
            : [
                resource, "rule", Behind("constraint-id=", location["id"]),
                Behind("role=", location["resource"]["role"]), .. options, location["rule"].Text,
            ];
    }

    private static bool IsDevice(RoleVariable primitive) => !primitive.IsComputed
        && primitive["agent"] is { IsComputed: false } agent
        && agent.Text?.StartsWith("stonith:", StringComparison.Ordinal) == true;

    private RoleVariable Variable(string name) => all[$"ha_cluster_{name}"];

    private string?[] Setup(RoleVariable nodes) =>
    [
        Variable("cluster_name").Text ?? "my-cluster",
        .. nodes.Items.SelectMany(node => node["corosync_addresses"].Items.Select(address => Behind("addr=", address))
            .Prepend(node["node_name"].Text)),
        "totem", .. Pairs(Variable("totem")["options"]), "quorum", .. Pairs(Variable("quorum")["options"]),
    ];

    private void Defaults(RoleVariable defaults, string command) =>
        Each(defaults.IsComputed ? defaults : defaults["meta_attrs"], command, set =>
        [
            Behind("id=", set["id"]), Behind("score=", set["score"]), "meta", .. Pairs(set["attrs"]),
            set["rule"].Text is null ? null : "rule", set["rule"].Text,
        ]);

    private void Resources()
    {
        var primitives = Variable("resource_primitives");
        foreach (var primitive in primitives.IsComputed ? [primitives] : primitives.Items)
        {
            Add(primitive, IsDevice(primitive) ? "stonith create" : "resource create", one =>
            [
                one["id"].Text, one["agent"].Text, .. FirstSet(one["instance_attrs"]),
                "meta", .. FirstSet(one["meta_attrs"]),
                .. one["operations"].Items
                    .SelectMany(op => (string?[])["op", op["action"].Text, .. Pairs(op["attrs"])]),
                Flag(one["copy_operations_from_agent"]) is false ? "--no-default-ops" : null,
            ]);
            Add(primitive, "resource utilization", one => [one["id"].Text, .. FirstSet(one["utilization"])]);
        }

        var groups = Variable("resource_groups");
        Each(groups, "resource group add", group => [group["id"].Text, .. Ids(group)]);
        Each(groups, "resource meta", group => [group["id"].Text, .. FirstSet(group["meta_attrs"])]);

        // What runs in a container must not come out as a resource of the hosts.
        Each(Variable("resource_bundles"), "resource remove", bundle => [bundle["resource_id"].Text]);
        Each(Variable("resource_clones"), "resource clone", clone =>
        [
            clone["resource_id"].Text, clone["id"].Text, Flag(clone["promotable"]) is true ? "promotable=true" : null,
            .. FirstSet(clone["meta_attrs"]),
        ]);
    }

    private void Constraints()
    {
        Each(Variable("constraints_location"), "constraint location", Location);
        Each(Variable("constraints_colocation"), "constraint colocation", one => Sets(one) ??
        [
            "add", .. Resource(one["resource_follower"], "role"), "with", .. Resource(one["resource_leader"], "role"),
            .. Options(one),
        ]);
        Each(Variable("constraints_order"), "constraint order", one => Sets(one) ??
        [
            .. Resource(one["resource_first"], "action"), "then", .. Resource(one["resource_then"], "action"),
            .. Options(one),
        ]);
        Each(Variable("constraints_ticket"), "constraint ticket", one =>
            Sets(one) ?? ["add", one["ticket"].Text, .. Resource(one["resource"], "role"), .. Options(one)]);
    }

    private void Each(RoleVariable list, string command, Func<RoleVariable, string?[]> arguments)
    {
        foreach (var item in list.IsComputed ? [list] : list.Items)
        {
            Add(item, command, arguments);
        }
    }

    private void Add(RoleVariable from, string command, Func<RoleVariable, string?[]> arguments)
    {
        List<string> words = ["pcs", .. command.Split(' ')];
        DamagedSourceException? damage = null;
        try
        {
            words.AddRange(arguments(from).OfType<string>());
        }
        catch (DamagedSourceException e)
        {
            damage = e;
            from.TakeWhole();
        }

        _commands.Add(new(words.ConvertAll(word => new ShellWord(word, from.Line, 1)), from.Line) { Damage = damage });
    }
}
