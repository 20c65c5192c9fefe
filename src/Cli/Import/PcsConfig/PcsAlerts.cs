using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// The section Alerts: <c>Alert: ID (path=PATH)</c>, and below it options and <c>Recipient: ID (value=VALUE)</c>.
/// </summary>
internal static partial class PcsAlerts
{
    public static SourceElement Read(IndentedLine section)
    {
        var alerts = PcsConfigReader.New("alerts", section.Number);
        section.Below.ForEach(line => Add(line, alerts));
        return alerts;
    }

    private static void Add(IndentedLine line, SourceElement owner)
    {
        var title = line.Text.Split(':')[0].ToUpperInvariant();
        if (Head().Match(line.Text) is { Success: true } head)
        {
            var (name, id) = (title == "ALERT" ? "alert" : "recipient", head.Groups["id"].Value);
            var element = PcsConfigReader.New(
                name, line.Number, $"{name} {id}", ("id", id), (head.Groups["key"].Value, head.Groups["value"].Value));
            line.Below.ForEach(below => Add(below, element));
            owner.Add(element);
        }
        else if (title is "OPTIONS" or "META OPTIONS")
        {
            owner.Add(
                PcsConfigReader.Set(title == "OPTIONS" ? "instance_attributes" : "meta_attributes", line, "option"));
        }
        else if (title == "RECIPIENTS")
        {
            line.Below.ForEach(below => Add(below, owner));
        }
        else if (title is not ("DESCRIPTION" or "NO ALERTS DEFINED"))
        {
            owner.Add(PcsConstraints.Unread(line.Number, line.Text.Split(':')[0], "This line is not read"));
        }
    }

    [GeneratedRegex(@"^(Alert|Recipient): (?<id>\S+) \((?<key>path|value)=(?<value>.*)\)$")]
    private static partial Regex Head();
}
