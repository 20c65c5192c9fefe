using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>
/// What sh does to the commands of a script before crm gets them: it replaces variables, in the arguments of <c>crm</c>
/// and in a here-document. Nothing is run, so only a variable that the file itself sets to a text has a value.
/// </summary>
internal sealed partial class CrmScript
{
    // Characters that all variables of a file may add: those that double themselves would fill the memory.
    private const int ExpandedMax = 1_000_000;

    // Attributes of the crm shell, which scripts often write without the backslash that they need.
    private static readonly string[] OwnWords = ["$id", "$role"];

    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);
    private (string End, bool Expands)? _document;
    private long _expanded;

    /// <summary>Returns the lines of a command as crm gets them; none for what is the script's own.</summary>
    /// <exception cref="DamagedSourceException">It has a variable or a command whose value is not known.</exception>
    public List<(string Text, int Number)> Take(List<(string Text, int Number)> lines)
    {
        var (first, number) = lines[0];
        if (_document is var (end, expands))
        {
            _document = first.Trim() == end ? null : _document;
            return _document is null ? [] : expands ? [.. lines.Select(l => Expand(l, hasQuotes: false))] : lines;
        }

        if (lines.Count == 1 && Assignment().Match(first) is { Success: true } assignment)
        {
            Assign(assignment, number);
            return [];
        }

        if (!Call().IsMatch(first))
        {
            return lines;
        }

        if (Document().Match(lines[^1].Text) is { Success: true } document)
        {
            _document = (document.Groups["end"].Value, !document.Groups["quote"].Success);
        }

        return [.. lines.Select(l => Expand(l, hasQuotes: true))];
    }

    // One that is indented stands in a condition, a loop or a function: whether it is run is not known.
    private void Assign(Match assignment, int number)
    {
        var (name, text) = (assignment.Groups["name"].Value, assignment.Groups["value"].Value);
        string? value;
        try
        {
            value = assignment.Groups["indent"].Length == 0 && Word().Match(Expand((text, number), hasQuotes: true).Text) is
            { Success: true } word ? word.Groups["text"].Value : null;
        }
        catch (DamagedSourceException)
        {
            value = null;
        }

        if (value is null)
        {
            _variables.Remove(name);
        }
        else
        {
            _variables[name] = value;
        }
    }

    private (string Text, int Number) Expand((string Text, int Number) line, bool hasQuotes)
    {
        var (text, result, quote) = (line.Text, new StringBuilder(), (char?)null);
        for (var at = 0; at < text.Length; at++)
        {
            if (quote != '\'' && text[at] == '\\' && text.AsSpan(at + 1) is ['$' or '`', ..])
            {
                result.Append(text[++at]);
            }
            else if (quote != '\'' && text[at] is '$' or '`' && Substitution().Match(text, at) is { Success: true } found)
            {
                var value = ValueOf(found, line.Number);
                if ((_expanded += value.Length) > ExpandedMax)
                {
                    throw new DamagedSourceException($"The variables add more than {ExpandedMax} characters", line.Number, at + 1);
                }

                result.Append(value);
                at += found.Length - 1;
            }
            else
            {
                quote = !hasQuotes || text[at] is not ('"' or '\'') ? quote : quote == text[at] ? null : quote ?? text[at];
                result.Append(text[at]);
            }
        }

        return (result.ToString(), line.Number);
    }

    private string ValueOf(Match substitution, int number) =>
        _variables.TryGetValue(substitution.Groups["name"].Value, out var value) ? value
        : OwnWords.Contains(substitution.Value) ? substitution.Value
        : throw new DamagedSourceException(
            substitution.Groups["name"] is { Success: true } name
                ? $"The variable {name.Value} has no value in this file; set it above with {name.Value}=VALUE, not indented"
                : "The shell computes a value here, and nothing of the file is run; write the value in its place",
            number, substitution.Index + 1);

    [GeneratedRegex(@"^(?<indent>\s*)(export\s+|readonly\s+)?(?<name>[A-Za-z_]\w*)=(?<value>.*)$")]
    private static partial Regex Assignment();

    [GeneratedRegex("""^("(?<text>[^"\\]*)"|'(?<text>[^']*)'|(?<text>[^\s"'\\;&|()]*))(\s+#.*)?$""")]
    private static partial Regex Word();

    [GeneratedRegex(@"^\s*(sudo\s+)?crm(\s|$)")]
    private static partial Regex Call();

    [GeneratedRegex("""<<-?\s*(?<quote>["'\\])?(?<end>\w+)["']?\s*$""")]
    private static partial Regex Document();

    [GeneratedRegex(@"\G(\$(?<name>[A-Za-z_]\w*|\d)|\$\{(?<name>\w+)\}|\$[({@*]|`)")]
    private static partial Regex Substitution();
}
