using System.Text.RegularExpressions;
using Microkernel.Import.Cib;
using Microkernel.Import.Sources;
using static Microkernel.Import.PcsConfig.PcsConfigReader;

namespace Microkernel.Import.PcsConfig;

/// <summary>Reads constraints with sets of resources, as <c>pcs config</c> prints them.</summary>
internal static partial class PcsPrintedSets
{
    /// <summary>
    /// Reads <c>set a b OPTIONS (id:SET) set c (id:SET) setoptions OPTIONS (id:CONSTRAINT)</c>, of pcs until 0.11.5.
    /// </summary>
    public static SourceElement ReadLine(IndentedLine line, string kind)
    {
        var constraint = New(kind, line.Number, line.Text,
            ("id", Id().Matches(line.Text).LastOrDefault()?.Groups[1].Value ?? string.Empty));
        var open = constraint;
        foreach (var word in Id().Replace(line.Text, " ").Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            switch (word.Split('=', 2))
            {
                case ["set"]:
                    constraint.Add(open = New("resource_set", line.Number, "set"));
                    break;
                case ["setoptions"]:
                    open = constraint;
                    break;
                case [var name, var value]:
                    Add(open, line.Number, (name, value));
                    break;
                default:
                    open.Add(open == constraint ? throw new DamagedSourceException("Expected a set", line.Number, 1)
                        : Member(word, line));
                    break;
            }
        }

        return constraint;
    }

    /// <summary>
    /// Reads <c>Set Constraint: ID</c>, with options and each <c>Resource Set:</c> below, of later versions.
    /// </summary>
    public static SourceElement ReadBlock(IndentedLine line, string kind)
    {
        var constraint = New(kind, line.Number, line.Text, ("id", line.Text.Split(':', 2)[1].Trim()));
        foreach (var part in line.Below)
        {
            if (part.Text.StartsWith("Resource Set:", StringComparison.Ordinal))
            {
                constraint.Add(ReadSet(part, isOrdered: kind is "rsc_order" or "rsc_colocation"));
            }
            else if (PcsPrintedRule.Is(part) || part.Text == "Rules:")
            {
                (part.Text == "Rules:" ? part.Below : [part])
                    .ForEach(rule => constraint.Add(PcsPrintedRule.Read(rule)));
            }
            else
            {
                Add(constraint, part.Number, [.. part.Pairs(part.Text).Select(pair => (pair.Name, pair.Value))]);
            }
        }

        return constraint;
    }

    private static SourceElement ReadSet(IndentedLine line, bool isOrdered)
    {
        var set = New("resource_set", line.Number, line.Text,
            [.. line.Pairs(string.Empty).Select(pair => (pair.Name, pair.Value))]);
        var names = line.Below.Where(b => b.Text.StartsWith("Resources:", StringComparison.Ordinal))
            .SelectMany(b => b.Text["Resources:".Length..].Split(
                [',', ' ', '\''], StringSplitOptions.RemoveEmptyEntries))
                .ToList();
        if (isOrdered && names.Count > 1 && CibValues.Flag(set.Find("sequential")?.Value ?? "true") != false
            && names.SequenceEqual(names.Order(StringComparer.Ordinal)))
        {
            throw new DamagedSourceException(
                $"Some versions of pcs print the members of a set in the order of the alphabet, so that of {string.Join(", ", names)} is not certain",
                line.Number, 1);
        }

        names.ForEach(name => set.Add(Member(name, line)));
        return set;
    }

    private static SourceElement Member(string id, IndentedLine line) =>
        New("resource_ref", line.Number, id, ("id", id));

    [GeneratedRegex(@"\(id: ?([^()\s]+)\)")]
    private static partial Regex Id();
}
