using System.Globalization;
using System.IO.Enumeration;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>Decides tests that compare texts or numbers of the file. Null is an outcome that is not known.</summary>
internal sealed class ShellTests(ShellExpansion expansion)
{
    /// <summary>Decides the arguments of test(1).</summary>
    public static bool? Decide(string[] words) => words switch
    {
        [var text] => text.Length > 0,
        ["-n", var text] => text.Length > 0,
        ["-z", var text] => text.Length == 0,
        [var left, "=" or "==", var right] => left == right,
        [var left, "!=", var right] => left != right,
        ["!", .. var rest] when rest.Length <= 3 => !Decide(rest),
        [var left, var how, var right] when NumberOf(left) is { } first && NumberOf(right) is { } second => how switch
        {
            "-eq" => first == second,
            "-ne" => first != second,
            "-lt" => first < second,
            "-le" => first <= second,
            "-gt" => first > second,
            "-ge" => first >= second,
            _ => null,
        },
        _ => null,
    };

    public bool? Decide(ShellSyntax.Comparison test) => test.Words switch
    {
        [var left, { Text: "=" or "==" }, var right] => Matches(left, right),
        [var left, { Text: "!=" }, var right] => !Matches(left, right),
        { Count: <= 3 } words when words.All(word => ValueOf(word) is not null) =>
            Decide([.. words.Select(word => ValueOf(word) ?? string.Empty)]),
        _ => null,
    };

    public bool? Decide(ShellSyntax.Patterns test) =>
        test.Words.Aggregate((bool?)false, (found, pattern) => found | Matches(test.Subject, pattern));

    // With a zero before it, a number is octal to some tests and decimal to others.
    private static long? NumberOf(string text) =>
        text is not ['0', _, ..] && long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private bool? Matches(ShellWord subject, ShellWord pattern)
    {
        if (ValueOf(subject) is not { Length: < 1000 } text || ValueOf(pattern) is not { } wanted)
        {
            return null;
        }

        return !wanted.AsSpan().ContainsAny('*', '?', '[') ? text == wanted
            : wanted != pattern.Text || wanted.Contains('[') ? null
            : wanted == "*" || FileSystemName.MatchesSimpleExpression(wanted, text, ignoreCase: false);
    }

    private string? ValueOf(ShellWord word)
    {
        try
        {
            return expansion.Value(word);
        }
        catch (DamagedSourceException)
        {
            return null;
        }
    }
}
