using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.Shell.ShellSyntax;

namespace Microkernel.Import.Shell;

/// <summary>
/// Reads the commands of a script: lists, pipelines, conditions, loops and functions (sh(1), bash(1)).
/// </summary>
/// <param name="scanner">The script.</param>
/// <param name="foreign">Words that begin a line of another language.</param>
internal sealed partial class ShellParser(ShellScanner scanner, IReadOnlyCollection<string> foreign)
{
    private const int DepthMax = 32;

    private static readonly string[] Closing = ["then", "elif", "else", "fi", "do", "done", "esac", "}"];

    // They are taken to succeed, so that what follows them with && is run.
    private static readonly string[] Succeeding = ["pcs", "crm", "echo", "sleep", "cd"];

    private int _depth;

    /// <summary>Adds all commands to a list.</summary>
    /// <exception cref="DamagedSourceException">The shell would stop at a place; the list has what is before
    /// it.</exception>
    public void ReadAll(List<ShellSyntax> into)
    {
        ReadList(into);
        if (!scanner.IsAtEnd)
        {
            throw scanner.Place.Wrong("Expected a command");
        }
    }

    private List<ShellSyntax> ReadList(List<ShellSyntax> into)
    {
        if (++_depth > DepthMax)
        {
            throw scanner.Place.Wrong($"More than {DepthMax} commands are inside of each other");
        }

        while (!scanner.IsAtEnd && scanner.Rest is not ([')', ..] or [';', ';', ..]) && !Closing.Any(scanner.IsNext))
        {
            if (!scanner.TryTake("\n") && !scanner.TryTake(";") && !scanner.TryTake("&"))
            {
                ReadChain(into);
            }
        }

        _depth--;
        return into;
    }

    private List<ShellSyntax> ReadUntil(string end)
    {
        var list = ReadList([]);
        Expect(end);
        return list;
    }

    // Pipelines with && and || between.
    private void ReadChain(List<ShellSyntax> into)
    {
        var last = ReadPipeline();
        into.AddRange(last);
        var isAssumed = true;
        while (scanner.Rest is ['&', '&', ..] or ['|', '|', ..])
        {
            var afterSuccess = scanner.Rest[0] == '&';
            scanner.TryTake(afterSuccess ? "&&" : "||");
            SkipLineEnds();
            var next = ReadPipeline();

            // Nothing is skipped on an assumption.
            isAssumed &= afterSuccess && last is [Simple simple]
                && simple.Words.Take(2).Any(word => Succeeding.Contains(word.Text))
                && !next.Exists(one =>
                    one is Simple { Words: [{ Text: "break" or "continue" or "return" or "exit" }, ..] });
            into.AddRange(isAssumed ? [.. next, new Comparison([])] : [new Chained(afterSuccess, next)]);
            last = next;
        }
    }

    private List<ShellSyntax> ReadPipeline()
    {
        var isNegated = TryTakeWord("!");
        List<List<ShellSyntax>> parts = [ReadCommand()];
        while (scanner.Rest is not ['|', '|', ..] && (scanner.TryTake("|&") || scanner.TryTake("|")))
        {
            SkipLineEnds();
            var next = ReadCommand();
            if (next is not [Simple { Input: null } reader])
            {
                parts.Add(next);
            }
            else if (parts[^1] is [Simple { Words: [{ Text: "cat" }], Input: not null } cat])
            {
                parts[^1] = [cat with { Words = reader.Words }];
            }
            else
            {
                parts.Add([reader with { IsFed = true }]);
            }
        }

        List<ShellSyntax> all = parts is [var only] ? only : [.. parts.Select(part => new Subshell(part))];
        return isNegated ? [.. all, new Negation()] : all;
    }

    /// <summary>Returns the variables that an arithmetic expression sets.</summary>
    public static List<string> ChangedBy(string expression) =>
        [.. Changed().Matches(expression).Select(match => match.Groups["name"].Value)];

    private static ShellSyntax ToTest(string text)
    {
        if (text[0] == '(')
        {
            return new Arithmetic(ChangedBy(text));
        }

        var words = Operand().Matches(text[2..^2]).Select(match => new ShellWord(match.Value, 1, 1));
        return new Comparison(text.IndexOfAny(['&', '|', '(', '<', '>']) < 0 ? [.. words] : []);
    }

    private List<ShellSyntax> ReadCommand()
    {
        var place = scanner.Place;
        if (foreign.Any(scanner.IsNext)
            && !Definition().IsMatch(scanner.Rest[..Math.Min(100, scanner.Rest.Length)].ToString()))
        {
            return [new Foreign(scanner.TakeJoinedLines(), scanner.TakeComments())];
        }

        List<ShellSyntax>? compound =
            scanner.TryTake(Test()) is { } test ? [ToTest(test.Value)]
            : scanner.TryTake(Definition()) is { } function
                ? [ReadFunction(place with { Text = function.Groups["name"].Value })]
            : scanner.TryTake("(") ? [new Subshell(ReadUntil(")"))]
            : TryTakeWord("{") ? ReadUntil("}")
            : TryTakeWord("if") ? ReadIf()
            : TryTakeWord("while") || TryTakeWord("until") ? [.. ReadUntil("do"), new Repetition(ReadUntil("done"))]
            : TryTakeWord("for") ? [ReadFor()]
            : TryTakeWord("case") ? ReadCase()
            : null;
        if (compound is null)
        {
            return [ReadSimple()];
        }

        while (scanner.TryTake(Redirection()) is { } redirection)
        {
            ReadTarget(redirection);
        }

        return compound;
    }

    private Function ReadFunction(ShellWord name)
    {
        SkipLineEnds();
        var end = scanner.TryTake("(") ? ")" : "}";
        if (end == "}")
        {
            Expect("{");
        }

        return new Function(name, ReadUntil(end));
    }

    private List<ShellSyntax> ReadIf()
    {
        List<(List<ShellSyntax>, List<ShellSyntax>)> arms = [(ReadUntil("then"), ReadList([]))];
        while (TryTakeWord("elif"))
        {
            arms.Add((ReadUntil("then"), ReadList([])));
        }

        if (TryTakeWord("else"))
        {
            arms.Add(([], ReadList([])));
        }

        Expect("fi");
        return [new Choice(arms)];
    }

    private Loop ReadFor()
    {
        var place = scanner.Place;
        var name = scanner.TryTake(Counter()) is { } counter ? place with { Text = counter.Groups["name"].Value }
            : scanner.TakeWord() ?? throw place.Wrong("Expected the name of a variable");
        List<ShellWord> words = TryTakeWord("in") ? [] : [place with { Text = "$(arguments or numbers)" }];
        while (!scanner.IsNext("do") && scanner.TakeWord() is { } word)
        {
            words.Add(word);
        }

        scanner.TryTake(";");
        SkipLineEnds();
        Expect("do");
        return new Loop(name, words, ReadUntil("done"));
    }

    private List<ShellSyntax> ReadCase()
    {
        var subject = scanner.TakeWord() ?? throw scanner.Place.Wrong("Expected a word");
        SkipLineEnds();
        Expect("in");
        var arms = new List<(List<ShellSyntax>, List<ShellSyntax>)>();
        for (SkipLineEnds(); !TryTakeWord("esac"); SkipLineEnds())
        {
            scanner.TryTake("(");
            var patterns = new List<ShellWord>();
            while ((patterns.Count == 0 || scanner.TryTake("|")) && scanner.TakeWord() is { } pattern)
            {
                patterns.Add(pattern);
            }

            Expect(")");
            arms.Add(([new Patterns(subject, patterns)], ReadList([])));
            scanner.TryTake(";;");
        }

        return [new Choice(arms)];
    }

    private Simple ReadSimple()
    {
        var (words, input, open) = (new List<ShellWord>(), (ShellDocument?)null, 0);
        var isFed = false;
        while (true)
        {
            var place = scanner.Place;
            if (scanner.TryTake(Placeholder()) is { } placeholder)
            {
                words.Add(place with { Text = $"{{{{{placeholder.Groups["name"].Value}}}}}" });
            }
            else if (scanner.TryTake(Redirection()) is { } redirection)
            {
                input = ReadTarget(redirection) ?? input;
                isFed |= redirection.Value is "<" or "<<<";
            }
            else if (scanner.TakeWord() is { } word)
            {
                words.Add(word);
            }
            else if (scanner.TryTake("("))
            {
                // No shell takes them without quotes; notes on what to type have them so, in rules and sets.
                words.Add(place with { Text = "(" });
                open++;
            }
            else if (open-- > 0 && scanner.TryTake(")"))
            {
                words.Add(place with { Text = ")" });
            }
            else
            {
                return new Simple(words, input, scanner.TakeComments()) { IsFed = isFed };
            }
        }
    }

    // Returns the here-document, if it is one.
    private ShellDocument? ReadTarget(Match redirection) =>
        scanner.TakeWord() is { } target && redirection.Groups["document"].Success ? scanner.Expect(target) : null;

    private bool TryTakeWord(string word) => scanner.IsNext(word) && scanner.TryTake(word);

    private void Expect(string word)
    {
        if (!(word == ")" ? scanner.TryTake(word) : TryTakeWord(word)))
        {
            throw scanner.Place.Wrong($"Expected \"{word}\"");
        }
    }

    private void SkipLineEnds()
    {
        while (scanner.TryTake("\n"))
        {
        }
    }

    [GeneratedRegex(@"\G(\[\[\s[\s\S]{0,2000}?\s\]\]|\(\(.{0,2000}?\)\))")]
    private static partial Regex Test();

    [GeneratedRegex(@"(\+\+|--)\s*(?<name>\w+)|\b(?<name>\w+)\s*(\+\+|--|([-+*/%&|^]|<<|>>)?=(?!=))")]
    private static partial Regex Changed();

    [GeneratedRegex("""("[^"]*"|'[^']*'|\S)+""")]
    private static partial Regex Operand();

    [GeneratedRegex(@"\G(function[ \t]+(?<name>[\w:.-]+)([ \t]*\([ \t]*\))?|(?<name>[\w:.-]+)[ \t]*\([ \t]*\))")]
    private static partial Regex Definition();

    [GeneratedRegex(@"\G\(\(\s*(?<name>\w*).{0,2000}?\)\)")]
    private static partial Regex Counter();

    [GeneratedRegex(@"\G(\d?(<<<|(?<document><<-?)|[<>]&|>>|>\||<>|[<>])|&>>?)")]
    private static partial Regex Redirection();

    [GeneratedRegex(@"\G<(?<name>[A-Za-z][\w.-]*)( [\w.-]+){0,5}>")]
    private static partial Regex Placeholder();
}
