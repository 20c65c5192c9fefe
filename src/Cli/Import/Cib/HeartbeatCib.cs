using Microkernel.Import.Sources;

namespace Microkernel.Import.Cib;

/// <summary>
/// Brings a CIB of Heartbeat 2 into the words of today. It means what Pacemaker's own upgrade from schema 0.6 makes of
/// it.
/// </summary>
internal static class HeartbeatCib
{
    private static readonly HashSet<string> OldRootAttributes =
        ["cib_feature_revision", "ignore_dtd", "have_quorum", "generated", "ccm_transition", "dc_uuid"];

    private static readonly HashSet<string> Resources = ["primitive", "group", "clone", "master_slave"];

    // What a resource has as attributes today as well.
    private static readonly HashSet<string> OwnAttributes =
        ["id", "type", "class", "provider", "description", "template"];

    // Meta attributes that stood among the parameters.
    private static readonly HashSet<string> MetaParameters =
    [
        "resource_stickiness", "allow_migrate", "globally_unique", "target_role", "clone_max", "clone_node_max",
        "master_max", "master_node_max",
    ];

    private static readonly Dictionary<string, string> Renamed = new()
    {
        ["boolean_op"] = "boolean-op",
        ["on_fail"] = "on-fail",
        ["score_attribute"] = "score-attribute",
        ["score_attribute_mangled"] = "score-attribute",
        ["node_attribute"] = "node-attribute",
        ["start_delay"] = "start-delay",
        ["prereq"] = "requires",
        ["have_quorum"] = "have-quorum",
        ["dc_uuid"] = "dc-uuid",
        ["op_status"] = "op-status",
        ["rc_code"] = "rc-code",
        ["call_id"] = "call-id",
        ["transition_key"] = "transition-key",
        ["op_digest"] = "op-digest",
    };

    private static readonly Dictionary<string, string> OfColocation = new()
    {
        ["from"] = "rsc",
        ["to"] = "with-rsc",
        ["from_role"] = "rsc-role",
        ["to_role"] = "with-rsc-role",
    };

    private static readonly Dictionary<string, string> OfOrderBefore = new()
    {
        ["from"] = "first",
        ["action"] = "first-action",
        ["to"] = "then",
        ["to_action"] = "then-action",
    };

    private static readonly Dictionary<string, string> OfOrderAfter = new()
    {
        ["to"] = "first",
        ["to_action"] = "first-action",
        ["from"] = "then",
        ["action"] = "then-action",
    };

    /// <summary>Tells whether a CIB is of Heartbeat 2.</summary>
    public static bool Is(SourceElement root) => root.Find("validate-with")?.Value switch
    {
        null => root.Attributes.Any(a => OldRootAttributes.Contains(a.Name)) || HasOldWords(root),
        var schema => schema.EndsWith("-0.6", StringComparison.Ordinal),
    };

    /// <summary>Gives everything in a CIB its name of today; the report shows the names of the file.</summary>
    public static void Upgrade(SourceElement element)
    {
        var names = element.Name switch
        {
            "rsc_colocation" => OfColocation,
            "rsc_order" when element.Find("type")?.Value == "before" => OfOrderBefore,
            "rsc_order" => OfOrderAfter,
            _ => null,
        };
        foreach (var attribute in element.Attributes)
        {
            attribute.Key = names?.GetValueOrDefault(attribute.Name) ?? Renamed.GetValueOrDefault(attribute.Name)
                ?? attribute.Name;
        }

        if (Resources.Contains(element.Name))
        {
            MoveMeta(element);
        }

        foreach (var child in element.Children)
        {
            Upgrade(child);
        }
    }

    private static bool HasOldWords(SourceElement element) =>
        element.Name is "master_slave" or "attributes"
        || (element.Name is "rsc_order" or "rsc_colocation" && element.Find("from") is not null)
        || element.Children.Any(c => c.Name != "status" && HasOldWords(c));

    private static void MoveMeta(SourceElement resource)
    {
        var meta = new SourceElement("meta_attributes", resource.Line, resource.Column) { IsHandled = true };
        foreach (var attribute in resource.Attributes.Where(a => !OwnAttributes.Contains(a.Name)))
        {
            attribute.IsHandled = true;
            var pair = new SourceElement("nvpair", attribute.Line,
                attribute.Column)
            { Shown = $"{resource.Title} {attribute}" };
            pair.Add(new SourceAttribute(pair, "name", attribute.Name, attribute.Line, attribute.Column));
            pair.Add(new SourceAttribute(pair, "value", attribute.Value, attribute.Line, attribute.Column));
            meta.Add(pair);
        }

        var sets = resource.Children.Where(c => c.Name == "instance_attributes");
        foreach (var set in sets.SelectMany(s => s.Children.Where(c => c.Name == "attributes").Prepend(s)).ToList())
        {
            foreach (var pair in set.Children.Where(c => MetaParameters.Contains(c.Find("name")?.Value ?? "")).ToList())
            {
                set.Remove(pair);
                meta.Add(pair);
            }
        }

        if (meta.Children.Count > 0)
        {
            resource.Prepend(meta);
        }
    }
}
