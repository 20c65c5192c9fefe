using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.PcsConfig.PcsConfigReader;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads the constraints that <c>pcs config</c> prints: until pcs 0.10 as "start A then start B (kind:Mandatory)",
/// since then as "start resource 'A' then start resource 'B'" with options below.
/// </summary>
internal static partial class PcsConstraints
{
    /// <summary>Adds the constraints of a line.</summary>
    /// <param name="line">A line below the title.</param>
    /// <param name="title">The title of the section, in capitals.</param>
    /// <param name="constraints">Where they go.</param>
    public static void Add(IndentedLine line, string title, SourceElement constraints)
    {
        var kind = title.StartsWith("ORDER", StringComparison.Ordinal) ? "rsc_order"
            : title.StartsWith("COLOCATION", StringComparison.Ordinal) ? "rsc_colocation"
            : title.StartsWith("TICKET", StringComparison.Ordinal) ? "rsc_ticket" : "rsc_location";
        if (OldResource().Match(line.Text) is { Success: true } resource)
        {
            AddOldLocations(line, ResourceOf(resource), constraints);
        }
        else if (line.Text == "Resource Sets:")
        {
            line.Below.ForEach(each => constraints.Add(OrUnread(each, () => PcsPrintedSets.ReadLine(each, kind))));
        }
        else if (line.Text.StartsWith("Set Constraint:", StringComparison.Ordinal))
        {
            constraints.Add(OrUnread(line, () => PcsPrintedSets.ReadBlock(line, kind)));
        }
        else
        {
            constraints.Add(OrUnread(line, () =>
                WithDetails(kind == "rsc_ticket" && OldTicket(line) is { } ticket ? ticket : Read(line), line)));
        }
    }

    private static SourceElement OrUnread(IndentedLine line, Func<SourceElement> read)
    {
        try
        {
            return read();
        }
        catch (DamagedSourceException e)
        {
            return Unread(line.Number, line.Text, e.Message);
        }
    }

    // Options on the line and below it, and rules.
    private static SourceElement WithDetails(SourceElement element, IndentedLine line)
    {
        var rules = line.Below.SelectMany(b => b.Text == "Rules:" ? b.Below : [b]).Where(PcsPrintedRule.Is).ToList();
        var below = line.Below.Where(b => b.Text != "Rules:" && !PcsPrintedRule.Is(b)).ToList();
        if (below.Exists(b => b.Text.StartsWith("Lifetime", StringComparison.Ordinal)))
        {
            throw new DamagedSourceException("It has a lifetime", line.Number, 1);
        }

        PcsConfigReader.Add(element, line.Number,
            [.. OptionsOf(line.Text).Concat(below.SelectMany(b => b.Pairs(b.Text)).Select(p => (p.Name, p.Value)))
            .Where(option => element.Find(option.Name) is null)]);
        rules.ForEach(rule => element.Add(PcsPrintedRule.Read(rule)));
        return element;
    }

    private static (string Name, string Value) ResourceOf(Match match) =>
        (match.Groups["pattern"].Success ? "rsc-pattern" : "rsc", match.Groups["a"].Value);

    // "[ROLE] RESOURCE loss-policy=stop ticket=NAME"
    private static SourceElement? OldTicket(IndentedLine line) =>
        line.Text.Split(' ').TakeWhile(word => !word.Contains('=')).ToList() is { Count: 1 or 2 } names
            && line.Text.Contains(" ticket=", StringComparison.Ordinal)
            ? New("rsc_ticket", line.Number, line.Text, [("rsc", names[^1]), ("rsc-role", names.Count == 2 ? names[0]
            : string.Empty), .. line.Pairs(line.Text).Select(p => (p.Name, p.Value))])
            : null;

    private static SourceElement Read(IndentedLine line)
    {
        var (text, quoted) = (line.Text, line.Text.Contains("resource '", StringComparison.Ordinal));
        if (Location().Match(text) is { Success: true } location)
        {
            return New(
                "rsc_location", line.Number, text, ("role", location.Groups["x"].Value),
                ResourceOf(location),
                ("node", location.Groups["b"].Value),
                ("score", (location.Groups["how"].Value == "avoids" ? "-" : string.Empty)
                    + location.Groups["score"].Value));
        }

        if (RuledLocation().Match(text) is { Success: true } ruled)
        {
            return New("rsc_location", line.Number, text, ("role", ruled.Groups["x"].Value), ResourceOf(ruled));
        }

        if ((quoted ? Order() : OldOrder()).Match(text) is { Success: true } order)
        {
            return New(
                "rsc_order", line.Number, text, ("first", order.Groups["a"].Value),
                ("first-action", order.Groups["x"].Value),
                ("then", order.Groups["b"].Value), ("then-action", order.Groups["y"].Value));
        }

        if (Ticket().Match(text) is { Success: true } ticket)
        {
            return New(
                "rsc_ticket", line.Number, text, ("rsc", ticket.Groups["a"].Value),
                ("rsc-role", ticket.Groups["x"].Value),
                ("ticket", ticket.Groups["b"].Value));
        }

        return (quoted ? Colocation() : OldColocation()).Match(text) is { Success: true } colocation
            ? New(
                "rsc_colocation", line.Number, text, ("rsc", colocation.Groups["a"].Value),
                ("rsc-role", colocation.Groups["x"].Value), ("with-rsc", colocation.Groups["b"].Value),
                ("with-rsc-role", colocation.Groups["y"].Value))
            : throw new DamagedSourceException("This form is not read", line.Number, 1);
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
            foreach (var pair in option.Groups[1].Value.Split(' ').Select(p => p.Split('=', 2))
                .Where(p => p.Length == 2))
            {
                yield return (pair[0], pair[1]);
            }
        }
    }

    private static void AddOldLocations(
        IndentedLine head, (string Name, string Value) resource, SourceElement constraints)
    {
        foreach (var line in head.Below.SelectMany(b => b.Below.Count > 0 && b.Text.EndsWith(':')
            ? b.Below.Select(n => n with { Text = $"{b.Text} {n.Text.Replace("Node: ", string.Empty)}" }) : [b]))
        {
            var (shown, node, ruled) = ($"{resource.Value}: {line.Text}", OldLocation().Match(line.Text),
                OldRuledLocation().Match(line.Text));
            constraints.Add(!node.Success && !ruled.Success ? Unread(line.Number, shown, "This form is not read")
                : OrUnread(line, () => WithDetails(
                New("rsc_location", line.Number, shown, resource, ("id", ruled.Groups[1].Value),
                    ("node", node.Groups[1].Value), ("score", node.Groups[2].Value)),
                line)));
        }
    }

    /// <summary>Makes an element that is reported as left out, with the advice to import the CIB.</summary>
    public static SourceElement Unread(int line, string text, string why) =>
        new("constraint", line, 1, SourceStyle.Commands)
        {
            Shown = text,
            Damage = $"{why}; import the file of `pcs cluster cib` for it"
        };

    [GeneratedRegex(@"^Resource(?<pattern> pattern)?: (?<a>.+)$")]
    private static partial Regex OldResource();

    [GeneratedRegex(@"^Constraint(?: \(expired\))?: (\S+)")]
    private static partial Regex OldRuledLocation();

    [GeneratedRegex(@"^(?:(?<x>\w+) )?resource(?<pattern> pattern)? '(?<a>[^']+)'( \(.*\))?$")]
    private static partial Regex RuledLocation();

    [GeneratedRegex(
        @"^(?:(?<x>\w+) )?resource(?<pattern> pattern)? '(?<a>[^']+)' (?<how>prefers|avoids) node '(?<b>[^']+)' with score (?<score>\S+)")]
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
