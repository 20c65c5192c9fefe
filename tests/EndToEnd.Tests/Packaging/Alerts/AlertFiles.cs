using YamlDotNet.RepresentationModel;

namespace Microkernel.Packaging.Tests.Alerts;

/// <summary>Reads the alerts and their test cases.</summary>
internal static class AlertFiles
{
    private static readonly string Rules = Path.Combine(Repository.Root, "monitoring", "rules");

    /// <summary>Files with test cases, as promtool takes them.</summary>
    public static string[] Tests { get; } = Directory.GetFiles(Path.Combine(Rules, "tests"), "*.yml");

    /// <summary>Names of all alerts.</summary>
    public static IReadOnlyList<string> Alerts() =>
    [
        .. from YamlNode @group in (YamlSequenceNode)Load(Path.Combine(Rules, "alerts.yml"))["groups"]
           from rule in (YamlSequenceNode)@group["rules"]
           select rule["alert"].ToString(),
    ];

    /// <summary>Names of the alerts that a test case expects to fire.</summary>
    public static IReadOnlySet<string> Tested() =>
    (
        from file in Tests
        from YamlNode test in (YamlSequenceNode)Load(file)["tests"]
        from YamlMappingNode expectation in (YamlSequenceNode)test["alert_rule_test"]
        where expectation.Children.ContainsKey("exp_alerts")
        select expectation["alertname"].ToString()
    ).ToHashSet();

    private static YamlNode Load(string path)
    {
        using var file = File.OpenText(path);
        var yaml = new YamlStream();
        yaml.Load(file);
        return yaml.Documents[0].RootNode;
    }
}
