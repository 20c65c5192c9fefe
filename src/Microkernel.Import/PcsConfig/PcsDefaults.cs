using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.PcsConfig.PcsConfigReader;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads the defaults of resources or operations: a list of values in older versions of pcs, in newer ones sets, each with its score
/// and its rule.
/// </summary>
internal static partial class PcsDefaults
{
    public static SourceElement Read(IndentedLine section, string name)
    {
        var defaults = New(name, section.Number);
        var sets = section.Below.Where(l => l.Text.StartsWith("Meta Attr", StringComparison.Ordinal)).ToList();
        if (sets.Count == 0)
        {
            defaults.Add(Set("meta_attributes", section, "default"));
        }

        sets.ForEach(set => defaults.Add(ReadSet(set)));
        return defaults;
    }

    // "Meta Attrs: ID score=N", with pairs and a rule below.
    private static SourceElement ReadSet(IndentedLine head)
    {
        var values = new IndentedLine(string.Empty, head.Number, head.Indent);
        values.Below.AddRange(head.Below.Where(l => !IsRule(l)));
        var set = Set("meta_attributes", values, "default");
        set.Shown = head.Text;
        Add(set, head.Number, ("score", Score().Match(head.Text).Groups[1].Value));
        foreach (var line in head.Below.Where(IsRule))
        {
            if (Term(line) is not { } rule)
            {
                return PcsConstraints.Unread(head.Number, head.Text);
            }

            set.Add(rule);
        }

        return set;
    }

    private static bool IsRule(IndentedLine line) => line.Text.StartsWith("Rule:", StringComparison.Ordinal);

    // Null for what is not about the agent or the operation alone.
    private static SourceElement? Term(IndentedLine line)
    {
        if (IsRule(line))
        {
            var terms = line.Below.Select(Term).ToList();
            var isOr = line.Text.Contains("boolean-op=or", StringComparison.Ordinal);
            var rule = New("rule", line.Number, line.Text, ("boolean-op", isOr ? "or" : "and"));
            terms.OfType<SourceElement>().ToList().ForEach(rule.Add);
            rule.TakeWhole();
            return terms.Count > 0 && !terms.Contains(null) ? rule : null;
        }

        if (Agent().Match(line.Text) is { Success: true } agent)
        {
            return New(
                "rsc_expression", line.Number, line.Text, ("class", agent.Groups["class"].Value),
                ("provider", agent.Groups["provider"].Value), ("type", agent.Groups["type"].Value));
        }

        return Operation().Match(line.Text) is { Success: true } op
            ? New("op_expression", line.Number, line.Text, ("name", op.Groups["name"].Value), ("interval", op.Groups["interval"].Value))
            : null;
    }

    [GeneratedRegex(@"\sscore=(\S+)")]
    private static partial Regex Score();

    [GeneratedRegex(@"^Expression: resource (?<class>[^:\s]*):((?<provider>[^:\s]*):)?(?<type>[^:\s]*)( \(id:.*\))?$")]
    private static partial Regex Agent();

    [GeneratedRegex(@"^Expression: op (?<name>\S+)( interval=(?<interval>\S+))?( \(id:.*\))?$")]
    private static partial Regex Operation();
}
