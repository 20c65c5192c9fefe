using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.PcsConfig.PcsConfigReader;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads the constraints that <c>pcs config</c> prints: until pcs 0.10 as "start A then start B (kind:Mandatory)", since then as
/// "start resource 'A' then start resource 'B'" with options below. Sets and rules are told for people alone.
/// </summary>
internal static partial class PcsConstraints
{
    private const string Better = "pcs prints it for people only; import the file of `pcs cluster cib` for it";

    public static void Add(IndentedLine line, SourceElement constraints)
    {
        if (line.Text.StartsWith("Resource: ", StringComparison.Ordinal))
        {
            AddOldLocations(line, constraints);
            return;
        }

        var element = Read(line);
        foreach (var (name, value) in OptionsOf(line.Text).Concat(
            line.Below.SelectMany(b => b.Pairs(b.Text)).Select(p => (p.Name, p.Value))))
        {
            PcsConfigReader.Add(element, line.Number, (name, value));
        }

        constraints.Add(element);
    }

    private static SourceElement Read(IndentedLine line)
    {
        var (text, quoted) = (line.Text, line.Text.Contains("resource '", StringComparison.Ordinal));
        if (Location().Match(text) is { Success: true } location)
        {
            return New(
                "rsc_location", line.Number, text, ("role", location.Groups["x"].Value),
                (location.Groups["pattern"].Success ? "rsc-pattern" : "rsc", location.Groups["a"].Value),
                ("node", location.Groups["b"].Value),
                ("score", (location.Groups["how"].Value == "avoids" ? "-" : string.Empty) + location.Groups["score"].Value));
        }

        if ((quoted ? Order() : OldOrder()).Match(text) is { Success: true } order)
        {
            return New(
                "rsc_order", line.Number, text, ("first", order.Groups["a"].Value), ("first-action", order.Groups["x"].Value),
                ("then", order.Groups["b"].Value), ("then-action", order.Groups["y"].Value));
        }

        if (Ticket().Match(text) is { Success: true } ticket)
        {
            return New(
                "rsc_ticket", line.Number, text, ("rsc", ticket.Groups["a"].Value), ("rsc-role", ticket.Groups["x"].Value),
                ("ticket", ticket.Groups["b"].Value));
        }

        return (quoted ? Colocation() : OldColocation()).Match(text) is { Success: true } colocation
            ? New(
                "rsc_colocation", line.Number, text, ("rsc", colocation.Groups["a"].Value),
                ("rsc-role", colocation.Groups["x"].Value), ("with-rsc", colocation.Groups["b"].Value),
                ("with-rsc-role", colocation.Groups["y"].Value))
            : Unread(line.Number, text);
    }

    // "(kind:Mandatory) (non-symmetrical) (Options: require-all=false) (id:order-a-b)"
    private static IEnumerable<(string Name, string Value)> OptionsOf(string text)
    {
        foreach (Match option in Option().Matches(text))
        {
            yield return (option.Groups[1].Value, option.Groups[2].Value);
        }

        if (text.Contains("(non-symmetrical)", StringComparison.Ordinal))
        {
            yield return ("symmetrical", "false");
        }

        foreach (Match option in MoreOptions().Matches(text))
        {
            foreach (var pair in option.Groups[1].Value.Split(' ').Select(p => p.Split('=', 2)).Where(p => p.Length == 2))
            {
                yield return (pair[0], pair[1]);
            }
        }
    }

    private static void AddOldLocations(IndentedLine resource, SourceElement constraints)
    {
        var id = resource.Text["Resource: ".Length..];
        foreach (var line in resource.Below.SelectMany(b => b.Below.Count > 0 && b.Text.EndsWith(':')
            ? b.Below.Select(n => n with { Text = $"{b.Text} {n.Text.Replace("Node: ", string.Empty)}" }) : [b]))
        {
            var match = OldLocation().Match(line.Text);
            if (!match.Success)
            {
                constraints.Add(Unread(line.Number, $"{id}: {line.Text}"));
                continue;
            }

            var element = New(
                "rsc_location", line.Number, $"{id}: {line.Text}", ("rsc", id), ("node", match.Groups[1].Value),
                ("score", match.Groups[2].Value));
            foreach (var option in OptionsOf(line.Text).Where(o => o.Name != "score"))
            {
                PcsConfigReader.Add(element, line.Number, option);
            }

            constraints.Add(element);
        }
    }

    /// <summary>Makes an element that is reported as left out, with the advice to import the CIB.</summary>
    public static SourceElement Unread(int line, string text) =>
        new("constraint", line, 1, SourceStyle.Commands) { Shown = text, Damage = Better };

    [GeneratedRegex(@"^(?:(?<x>\w+) )?resource(?<pattern> pattern)? '(?<a>[^']+)' (?<how>prefers|avoids) node '(?<b>[^']+)' with score (?<score>\S+)")]
    private static partial Regex Location();

    [GeneratedRegex(@"^(?:Enabled|Disabled) on: (\S+) \(score:([^)]+)\)")]
    private static partial Regex OldLocation();

    [GeneratedRegex(@"^(?:(?<x>\w+) )?resource '(?<a>[^']+)' then (?:(?<y>\w+) )?resource '(?<b>[^']+)'")]
    private static partial Regex Order();

    [GeneratedRegex(@"^(?<x>start|stop|promote|demote) (?<a>\S+) then (?<y>start|stop|promote|demote) (?<b>\S+)")]
    private static partial Regex OldOrder();

    [GeneratedRegex(@"^(?:(?<x>\w+) )?resource '(?<a>[^']+)' with (?:(?<y>\w+) )?resource '(?<b>[^']+)'")]
    private static partial Regex Colocation();

    [GeneratedRegex(@"^(?<a>\S+) with (?<b>\S+)")]
    private static partial Regex OldColocation();

    [GeneratedRegex(@"^(?:(?<x>\w+) )?resource '(?<a>[^']+)' depends on ticket '(?<b>[^']+)'")]
    private static partial Regex Ticket();

    [GeneratedRegex(@"\(([a-z][a-z-]*)[:=] ?([^)\s]+)\)")]
    private static partial Regex Option();

    [GeneratedRegex(@"\(Options: ([^)]+)\)")]
    private static partial Regex MoreOptions();
}
