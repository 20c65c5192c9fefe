using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// Reads the expression of a rule as pcs(8) has it, in commands and in what <c>pcs config</c> prints. <c>and</c> and
/// <c>or</c> bind alike, from left to right.
/// </summary>
internal sealed class PcsRule
{
    private const int DepthMax = 16;

    private static readonly string[] Comparisons = ["lt", "gt", "lte", "gte", "eq", "ne"];
    private static readonly string[] Types = ["string", "integer", "number", "version"];

    private readonly Queue<string> _words;
    private readonly ShellWord _place;

    private PcsRule(IEnumerable<string> words, ShellWord place) => (_words, _place) = (new Queue<string>(words), place);

    private string? Peek => _words.TryPeek(out var word) ? word : null;

    /// <summary>Returns the element <c>rule</c> of an expression.</summary>
    /// <exception cref="DamagedSourceException">It is none.</exception>
    public static SourceElement Read(IEnumerable<string> words, ShellWord place)
    {
        var reader = new PcsRule(words, place);
        var term = reader.Expression(0);
        if (reader.Peek is not null)
        {
            throw reader.Wrong("and, or or the end of the rule");
        }

        return term.Name == "rule" ? term : reader.Around(term, null);
    }

    /// <summary>Cuts an expression that is one text into words; quotes hold a value together.</summary>
    public static IEnumerable<string> Cut(string text) =>
        text.Split('"').SelectMany((part, index) => index % 2 == 1 ? [part]
            : part.Replace("(", " ( ", StringComparison.Ordinal).Replace(")", " ) ", StringComparison.Ordinal)
                .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>
    /// Tells whether the words before a value are <c>ATTRIBUTE COMPARISON [TYPE]</c>; returns how many, else 0.
    /// </summary>
    public static int CountBeforeValue(IReadOnlyList<string> words) =>
        words.Count < 3 || words[0] == "date" || !Comparisons.Contains(words[1]) ? 0
            : words.Count > 3 && Types.Contains(words[2]) ? 3 : 2;

    private SourceElement Expression(int depth)
    {
        var (left, joint) = (Term(depth), (string?)null);
        while (Peek?.ToLowerInvariant() is "and" or "or")
        {
            var word = _words.Dequeue().ToLowerInvariant();
            if (word != joint)
            {
                (left, joint) = (++depth > DepthMax ? throw TooDeep() : Around(left, word), word);
            }

            left.Add(Term(depth));
        }

        return left;
    }

    private SourceElement Term(int depth)
    {
        var first = Next("an expression");
        var isAttribute = first != "date" && Comparisons.Contains(Peek);
        switch (isAttribute ? string.Empty : first)
        {
            case "(":
                var inner = depth < DepthMax ? Expression(depth + 1) : throw TooDeep();
                return TryTake(")") ? inner : throw Wrong(")");
            case "defined" or "not_defined":
                return New("expression", ("attribute", Next("an attribute")), ("operation", first));
            case "date-spec":
                return With(New("date_expression", ("operation", "date_spec")), "date_spec");
            case "date":
                return Date();
            case "resource":
                var agent = Next("an agent").Split(':');
                return New("rsc_expression", ("class", agent[0]), ("provider", agent.Length > 2 ? agent[1] : null),
                    ("type", agent.Length > 1 ? agent[^1] : null));
            case "op":
                var name = Next("an operation");
                var interval = Peek?.StartsWith("interval=", StringComparison.Ordinal) == true
                    ? _words.Dequeue()["interval=".Length..] : null;
                return New("op_expression", ("name", name), ("interval", interval));
            default:
                var comparison = isAttribute ? _words.Dequeue() : throw Wrong(string.Join(", ", Comparisons));
                var type = Types.Contains(Peek) && _words.Count > 1 ? _words.Dequeue() : null;
                return New("expression", ("attribute", first), ("operation", comparison), ("type", type),
                    ("value", Next("a value")));
        }
    }

    private SourceElement Date()
    {
        if (Peek is "gt" or "lt")
        {
            var operation = _words.Dequeue();
            return New(
                "date_expression", ("operation", operation), (operation == "gt" ? "start" : "end", Next("a date")));
        }

        var start = !TryTake("in_range") ? throw Wrong("gt, lt or in_range") : Peek == "to" ? null : Next("a date");
        var end = !TryTake("to") ? throw Wrong("to") : TryTake("duration") ? null : Next("a date");
        var range = New("date_expression", ("operation", "in_range"), ("start", start), ("end", end));
        return end is null ? With(range, "duration") : range;
    }

    // The pairs that are next become an element inside.
    private SourceElement With(SourceElement owner, string name)
    {
        var pairs = new List<(string, string?)>();
        while (Peek?.Split('=', 2) is [var key, var value])
        {
            pairs.Add((key, value));
            _words.Dequeue();
        }

        owner.Add(pairs.Count > 0 ? New(name, [.. pairs]) : throw Wrong("parts of time, such as hours=9-16"));
        return owner;
    }

    private SourceElement Around(SourceElement term, string? joint)
    {
        var rule = New("rule", ("boolean-op", joint));
        rule.Add(term);
        return rule;
    }

    private SourceElement New(string name, params (string Name, string? Value)[] attributes)
    {
        var element = new SourceElement(name, _place.Line, _place.Column, SourceStyle.Commands)
        {
            IsHandled = true,
            Shown = "rule"
        };
        PcsCib.Add(element, attributes.Select(pair => new PcsPair(pair.Name, pair.Value ?? string.Empty, _place)));
        return element;
    }

    private bool TryTake(string word) => Peek == word && _words.TryDequeue(out _);

    private string Next(string expected) => _words.TryDequeue(out var word) ? word : throw Wrong(expected);

    private DamagedSourceException TooDeep() => _place.Wrong($"The rule has more than {DepthMax} levels");

    private DamagedSourceException Wrong(string expected) => _place.Wrong(Peek is null
        ? $"The rule ends too early; expected {expected}. The shell takes # for the start of a comment, unless it is quoted"
        : $"Expected {expected} in the rule, found \"{Peek[..Math.Min(Peek.Length, 60)]}\"");
}
