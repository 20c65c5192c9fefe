using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.PcsConfig.PcsConfigReader;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads the defaults of resources or operations: a list of values in older versions of pcs, in newer ones sets, each
/// with its score and its rule.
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
        values.Below.AddRange(head.Below.Where(l => !PcsPrintedRule.Is(l)));
        var set = Set("meta_attributes", values, "default");
        set.Shown = head.Text;
        Add(set, head.Number, ("score", Score().Match(head.Text).Groups[1].Value));
        try
        {
            head.Below.FindAll(PcsPrintedRule.Is).ForEach(line => set.Add(PcsPrintedRule.Read(line)));
            return set;
        }
        catch (DamagedSourceException e)
        {
            return PcsConstraints.Unread(head.Number, head.Text, e.Message);
        }
    }

    [GeneratedRegex(@"\sscore=(\S+)")]
    private static partial Regex Score();
}
