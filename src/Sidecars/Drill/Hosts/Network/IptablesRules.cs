using System.Text.RegularExpressions;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>Reads the output of iptables-save(8). Pure.</summary>
internal static partial class IptablesRules
{
    public static List<FirewallChain> Parse(string family, string text)
    {
        var chains = new Dictionary<(string Table, string Name), FirewallChain>();
        var table = "";
        foreach (var words in text.Split('\n').Select(line => Quoted().Replace(line, "text").Split(' ', 3)))
        {
            if (words is [['*', .. var title]])
            {
                table = $"{family}tables table {title}";
            }
            else if (words is [[':', .. var name], var policy, ..])
            {
                chains[(table, name)] =
                    new(family, table, name, policy == "-" ? "" : name.ToLowerInvariant(), policy == "DROP");
            }
            else if (words is ["-A", var owner, var options] && chains.TryGetValue((table, owner), out var chain)
                && RuleOf(options) is { } rule && (rule.Chain.Length == 0 || chains.ContainsKey((table, rule.Chain))))
            {
                chain.Rules.Add(rule);
            }
        }

        return [.. chains.Values];
    }

    private static FirewallRule? RuleOf(string options)
    {
        var conditions = new List<FirewallCondition>();
        foreach (var parts in Option().Matches(options).Select(option => option.Groups))
        {
            var name = parts[2].Value;
            var value = parts[3].Value.Trim();
            if (name is "j" or "g")
            {
                return value switch
                {
                    "ACCEPT" or "NFQUEUE" => new(conditions, "accept"),
                    "DROP" or "REJECT" => new(conditions, "drop"),
                    "DNAT" or "REDIRECT" => new([.. conditions, new("", "state", ["new"], false)], "drop"),
                    "RETURN" => new(conditions, "return"),
                    _ => new(conditions, name == "j" ? "jump" : "goto", value),
                };
            }

            var (field, values) = name switch
            {
                "p" => ("l4proto", value),
                "s" or "d" => ($"{name}addr", value),
                "i" or "o" => ($"{name}if", value.Replace('+', '*')),
                "dport" or "dports" or "sport" or "sports" => (name[..5], string.Join("..", value.Split(':'))),
                "state" or "ctstate" => ("state", value),
                "tcp-flags" when value == "FIN,SYN,RST,ACK SYN" => ("flags", "syn"),
                _ => ("", ""),
            };
            if (name != "comment" && (name != "m" || value is "rpfilter" or "socket"))
            {
                conditions.Add(new FirewallCondition("", field, values.Split(','), parts[1].Success));
            }
        }

        return null;
    }

    [GeneratedRegex(@"(! )?--?(\S+)((?: [^-!\s]\S*)*)")]
    private static partial Regex Option();

    [GeneratedRegex("\"(\\\\.|[^\"\\\\])*\"")]
    private static partial Regex Quoted();
}
