using YamlDotNet.RepresentationModel;

namespace Microkernel.Packaging.Tests.Alerts;

/// <summary>An alert as <c>monitoring/rules/alerts.yml</c> declares it.</summary>
/// <param name="Name">Name of the alert.</param>
/// <param name="Severity">Its label severity.</param>
/// <param name="Code">Its label code, of the problem that it tells.</param>
/// <param name="Runbook">Its annotation runbook_url.</param>
internal sealed record Alert(string Name, string Severity, string Code, string Runbook);

/// <summary>Reads the alerts, their test cases and the run-books.</summary>
internal static class AlertFiles
{
    private static readonly string Rules = Path.Combine(Repository.Root, "monitoring", "rules");

    /// <summary>Files with test cases, as promtool takes them.</summary>
    public static string[] Tests { get; } = Directory.GetFiles(Path.Combine(Rules, "tests"), "*.yml");

    /// <summary>Every alert.</summary>
    public static IReadOnlyList<Alert> Alerts() =>
    [
        .. from YamlNode @group in (YamlSequenceNode)Load(Path.Combine(Rules, "alerts.yml"))["groups"]
           from rule in (YamlSequenceNode)@group["rules"]
           select new Alert(
               rule["alert"].ToString(), rule["labels"]["severity"].ToString(), rule["labels"]["code"].ToString(),
               rule["annotations"]["runbook_url"].ToString()),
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

    /// <summary>Codes that the operator's guide has a run-book for.</summary>
    public static IReadOnlySet<string> Runbooks() =>
        File.ReadLines(Path.Combine(Repository.Root, "docs", "operator-guide", "runbooks.md"))
            .Where(line => line.StartsWith("### ", StringComparison.Ordinal)).Select(line => line[4..]).ToHashSet();

    private static YamlNode Load(string path)
    {
        using var file = File.OpenText(path);
        var yaml = new YamlStream();
        yaml.Load(file);
        return yaml.Documents[0].RootNode;
    }
}
