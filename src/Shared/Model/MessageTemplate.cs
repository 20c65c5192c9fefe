using System.Text.Json;
using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>The body of a webhook, with placeholders such as <c>{{summary}}</c>.</summary>
public static partial class MessageTemplate
{
    private static readonly Dictionary<string, Func<Notification, string>> Fields = new()
    {
        ["id"] = message => message.Id,
        ["incident"] = message => message.Incident,
        ["state"] = message => $"{message.State}".ToLowerInvariant(),
        ["severity"] = message => $"{message.Severity}".ToLowerInvariant(),
        ["cluster"] = message => message.Cluster,
        ["node"] = message => message.Node,
        ["time"] = message => $"{message.Time.ToDateTime():s}Z",
        ["code"] = message => message.Code,
        ["about"] = message => message.About?.Name ?? "",
        ["summary"] = message => message.Summary,
        ["text"] = message => message.Text,
    };

    /// <summary>Gets the names of all placeholders.</summary>
    public static IEnumerable<string> Names => Fields.Keys;

    /// <summary>Returns the placeholders of a template that name no field.</summary>
    public static IEnumerable<string> Unknown(string template) =>
        Placeholder().Matches(template).Select(match => match.Groups[1].Value).Except(Names);

    /// <summary>Fills a template in one pass, so that a value is never taken for a placeholder.</summary>
    public static string Fill(string template, Notification message, Func<string, string> escape) =>
        Placeholder().Replace(template, match => escape(Fields[match.Groups[1].Value](message)));

    /// <summary>Tells whether a template gives valid JSON when its placeholders are filled with text.</summary>
    public static bool GivesJson(string template)
    {
        try
        {
            JsonDocument.Parse(Placeholder().Replace(template, "x")).Dispose();
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"\{\{ *([\w.]+) *\}\}")]
    private static partial Regex Placeholder();
}
