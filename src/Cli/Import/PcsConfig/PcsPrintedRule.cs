using Microkernel.Import.PcsScript;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads a rule as <c>pcs config</c> prints it: <c>Rule: OPTIONS</c>, with expressions and other rules below.
/// </summary>
internal static class PcsPrintedRule
{
    private const int DepthMax = 16;

    public static bool Is(IndentedLine line) =>
        line.Text.StartsWith("Rule:", StringComparison.Ordinal)
        || line.Text.StartsWith("Rule (", StringComparison.Ordinal);

    /// <exception cref="DamagedSourceException">An expression is not understood.</exception>
    public static SourceElement Read(IndentedLine line, int depth = 0)
    {
        if (line.Below.Count == 0 || depth > DepthMax)
        {
            throw new DamagedSourceException(
                $"Expected a rule with expressions, of at most {DepthMax} levels", line.Number, 1);
        }

        // A rule in a rule is printed with a score, which does not count.
        var options = new IndentedLine(line.Text, line.Number, 0).Pairs(line.Text)
            .Where(pair => depth == 0 || pair.Name == "boolean-op");
        var rule = PcsConfigReader.New(
            "rule", line.Number, line.Text, [.. options.Select(pair => (pair.Name, pair.Value))]);
        line.Below.ForEach(term => rule.Add(Is(term) ? Read(term, depth + 1) : Expression(term)));
        return rule;
    }

    // "Expression: WORDS", with "Date Spec: PAIRS" or "Duration: PAIRS" below. A value with blanks has no quotes.
    private static SourceElement Expression(IndentedLine line)
    {
        var words = WordsOf(line);
        if (PcsRule.CountBeforeValue(words) is > 0 and var count)
        {
            words = [.. words[..count], string.Join(' ', words[count..]).Trim('"')];
        }

        foreach (var below in line.Below)
        {
            words.AddRange(
                below.Text.StartsWith("Date Spec:", StringComparison.Ordinal) ? ["date-spec", .. WordsOf(below)]
                    : WordsOf(below));
        }

        return PcsRule.Read(words, new ShellWord(string.Empty, line.Number, 1)).Children[0];
    }

    private static List<string> WordsOf(IndentedLine line) =>
        [.. line.WithoutId.Split(':', 2)[^1].Split(' ', StringSplitOptions.RemoveEmptyEntries)];
}
