using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>location, and rules wherever they are.</summary>
internal static partial class CrmLocation
{
    private static readonly HashSet<string> Binary = ["lt", "gt", "lte", "gte", "eq", "ne"];
    private static readonly string[] Types = ["string", "version", "number", "integer"];

    /// <summary>Reads <c>location ID RSC [ATTR=..] SCORE: NODE</c>, or rules.</summary>
    public static SourceElement Read(CrmWord command, CrmReader words)
    {
        var element = words.Element(command, "rsc_location");
        Resources(element, words);
        Attributes(element, words);
        while (words.Peek?.Is("rule") == true)
        {
            Rule(words.Next(), words, element);
        }

        if (words.Peek is null)
        {
            return element.Children.Any(c => c.Name == "rule") ? element
                : throw new DamagedSourceException("Expected SCORE: NODE, or rules", element.Line, element.Column);
        }

        var score = words.Name("a score");
        var colon = score.Text.IndexOf(':', StringComparison.Ordinal);
        var (text, node) = colon < 0 || colon == score.Text.Length - 1
            ? (score.Text.TrimEnd(':'), words.Name("a node"))
            : (score.Text[..colon], score with { Text = score.Text[(colon + 1)..] });
        CrmReader.Set(element, "score", CrmConstraints.ScoreOf(text), score);
        CrmReader.Set(element, "node", node.Text, node);
        Attributes(element, words);
        return element;
    }

    /// <summary>Reads <c>rule [$role=R] SCORE: EXPRESSION [and|or EXPRESSION ...]</c> behind the word rule.</summary>
    public static void Rule(CrmWord place, CrmReader words, SourceElement owner)
    {
        var rule = CrmReader.New(place, "rule", "rule");
        owner.Add(rule);
        Attributes(rule, words);
        if (rule.Find("id-ref") is not null)
        {
            return;
        }

        if (words.Peek is { Key: null } score && score.Text.EndsWith(':'))
        {
            words.Next();
            var text = CrmConstraints.ScoreOf(score.Text[..^1]);
            CrmReader.Set(rule, Cib.CibValues.Score(text) is not null ? "score" : "score-attribute", text, score);
        }
        else
        {
            CrmReader.Set(rule, "score", "INFINITY", place);
        }

        Expressions(rule, words);
    }

    private static void Resources(SourceElement element, CrmReader words)
    {
        var word = words.Name("a resource");
        if (word.Text.StartsWith('/'))
        {
            CrmReader.Set(element, "rsc-pattern", word.Text.Trim('/'), word);
            return;
        }

        if (!word.Text.StartsWith('{'))
        {
            CrmReader.Set(element, "rsc", word.Text, word);
            return;
        }

        var items = new List<CrmWord>();
        for (var isEnd = false; !isEnd; word = isEnd ? word : words.Next("a resource, or }"))
        {
            var text = word.Text.TrimStart('{');
            isEnd = text.EndsWith('}');
            text = text.TrimEnd('}');
            if (text.Length > 0)
            {
                items.Add(word with { Text = text });
            }
        }

        CrmSets.Read(element, items, "role");
    }

    // The sign $ is optional today.
    private static void Attributes(SourceElement element, CrmReader words)
    {
        while (words.Peek is { Key: not null } attribute)
        {
            words.Next();
            CrmReader.Set(element, attribute.Key!.TrimStart('$'), attribute.Value, attribute);
        }
    }

    private static void Expressions(SourceElement rule, CrmReader words)
    {
        Expression(rule, words);
        while (words.Peek is { } joined && (joined.Is("and") || joined.Is("or")))
        {
            words.Next();
            var text = joined.Text.ToLowerInvariant();
            if (rule.Find("boolean-op") is { } before && before.Value != text)
            {
                throw new DamagedSourceException("A rule cannot mix 'and' with 'or'", joined.Line, joined.Column);
            }

            if (rule.Find("boolean-op") is null)
            {
                CrmReader.Set(rule, "boolean-op", text, joined);
            }

            Expression(rule, words);
        }
    }

    private static void Expression(SourceElement rule, CrmReader words)
    {
        var first = words.Next("an expression");
        if (first.Text.ToLowerInvariant() is "date" or "in_range" or "in" or "date_spec")
        {
            Date(rule, first, words);
            return;
        }

        var element = CrmReader.New(first, "expression", "rule");
        rule.Add(element);
        if (first.Is("defined") || first.Is("not_defined"))
        {
            var attribute = words.Name("an attribute");
            CrmReader.Set(element, "attribute", attribute.Text, attribute);
            CrmReader.Set(element, "operation", first.Text.ToLowerInvariant(), first);
            return;
        }

        CrmReader.Set(element, "attribute", first.Text, first);
        var operation = words.Name("lt, gt, lte, gte, eq or ne");
        var parts = operation.Text.ToLowerInvariant().Split(':', 2);
        if (parts.Length == 2 && Types.Contains(parts[0]))
        {
            CrmReader.Set(element, "type", parts[0], operation);
        }

        if (!Binary.Contains(parts[^1]))
        {
            throw new DamagedSourceException(
                $"Expected lt, gt, lte, gte, eq or ne, found \"{operation.Text}\"", operation.Line, operation.Column);
        }

        CrmReader.Set(element, "operation", parts[^1], operation);
        var value = words.Next("a value");
        var source = ValueSource().Match(value.Text);
        CrmReader.Set(element, "value", source.Success ? source.Groups[2].Value : value.Text, value);
        if (source.Success)
        {
            CrmReader.Set(element, "value-source", source.Groups[1].Value, value);
        }

        element.Shown = $"rule {first.Text} {operation.Text} {value.Text}";
    }

    // date lt TIME, date gt TIME, date in start=.. end=.., date spec hours=9-16.
    private static void Date(SourceElement rule, CrmWord place, CrmReader words)
    {
        var element = CrmReader.New(place, "date_expression", "rule date");
        rule.Add(element);
        var operation = place.Is("date") ? words.Name("lt, gt, in or spec") : place;
        var text = operation.Text.ToLowerInvariant();
        switch (text)
        {
            case "lt" or "gt":
                var time = words.Next("a time");
                CrmReader.Set(element, "operation", text, operation);
                CrmReader.Set(element, text == "lt" ? "end" : "start", time.Text, time);
                break;
            case "in" or "in_range":
                CrmReader.Set(element, "operation", "in_range", operation);
                Range(element, operation, words);
                break;
            case "spec" or "date_spec":
                CrmReader.Set(element, "operation", "date_spec", operation);
                var spec = CrmReader.New(operation, "date_spec", "date spec");
                element.Add(spec);
                Attributes(spec, words);
                break;
            default:
                throw new DamagedSourceException("Expected lt, gt, in or spec", operation.Line, operation.Column);
        }
    }

    private static void Range(SourceElement element, CrmWord place, CrmReader words)
    {
        SourceElement? duration = null;
        while (words.Peek is { Key: not null } word)
        {
            words.Next();
            if (word.Key is "start" or "end")
            {
                CrmReader.Set(element, word.Key, word.Value, word);
                continue;
            }

            if (duration is null)
            {
                duration = CrmReader.New(place, "duration", "date in");
                element.Add(duration);
            }

            CrmReader.Set(duration, word.Key!, word.Value, word);
        }
    }

    [GeneratedRegex(@"^(literal|param|meta)\{(\S+)\}$")]
    private static partial Regex ValueSource();
}
