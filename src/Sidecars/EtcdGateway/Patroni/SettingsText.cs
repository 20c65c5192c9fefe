using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Converts Patroni's dynamic settings between its JSON and the YAML of a File. Pure.</summary>
internal static class SettingsText
{
    /// <exception cref="FormatException">It has no settings, or is no YAML.</exception>
    public static JsonObject Read(string text)
    {
        var yaml = new YamlStream();
        try
        {
            yaml.Load(new StringReader(text));
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException or ArgumentException)
        {
            throw new FormatException(e is YamlException at ? $"line {at.Start.Line} is not valid YAML" : "no YAML");
        }

        return yaml.Documents is [{ RootNode: YamlMappingNode root }]
            ? (JsonObject)ToJson(root, depth: 0, isParameter: false)!
            : throw new FormatException("it has no lines such as 'ttl: 45'");
    }

    public static string Write(JsonObject settings)
    {
        using var text = new StringWriter();
        new YamlStream(new YamlDocument(ToYaml(settings))).Save(text, assignAnchors: false);
        return text.ToString().TrimEnd().TrimSuffix("...");
    }

    private static string TrimSuffix(this string text, string suffix) =>
        text.EndsWith(suffix, StringComparison.Ordinal) ? text[..^suffix.Length] : text;

    private static JsonNode? ToJson(YamlNode node, int depth, bool isParameter) => node switch
    {
        _ when depth > 16 => throw new FormatException("it is nested too deeply"),
        YamlMappingNode map => new JsonObject(map.Children.Select(one => KeyValuePair.Create(
            $"{one.Key}", ToJson(one.Value, depth + 1, isParameter || $"{one.Key}" == "parameters")))),
        YamlSequenceNode list => new JsonArray([.. list.Children.Select(one => ToJson(one, depth + 1, isParameter))]),
        YamlScalarNode { Style: ScalarStyle.Plain, Value: var plain } => OfPlain(plain ?? "", isParameter),
        _ => JsonValue.Create($"{node}"),
    };

    /// <summary>PostgreSQL takes "off" and 0640 as text, while Patroni would take any text for true.</summary>
    private static JsonValue? OfPlain(string text, bool isParameter) => text.ToLowerInvariant() switch
    {
        "" or "null" or "~" => null,
        "true" => JsonValue.Create(true),
        "false" => JsonValue.Create(false),
        "on" or "yes" when !isParameter => JsonValue.Create(true),
        "off" or "no" when !isParameter => JsonValue.Create(false),
        _ when decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && number.ToString(CultureInfo.InvariantCulture) == text => JsonValue.Create(number),
        _ => JsonValue.Create(text),
    };

    private static YamlNode ToYaml(JsonNode? node) => node switch
    {
        JsonObject map => new YamlMappingNode(map.OrderBy(one => one.Key, StringComparer.Ordinal)
            .Select(one => KeyValuePair.Create<YamlNode, YamlNode>(new YamlScalarNode(one.Key), ToYaml(one.Value)))),
        JsonArray list => new YamlSequenceNode(list.Select(ToYaml)),
        _ when node?.GetValueKind() == JsonValueKind.String =>
            new YamlScalarNode(node.GetValue<string>()) { Style = ScalarStyle.SingleQuoted },
        _ => new YamlScalarNode(node?.ToJsonString() ?? "null"),
    };
}
