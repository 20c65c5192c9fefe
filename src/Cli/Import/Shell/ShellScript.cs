using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.Shell.ShellSyntax;

namespace Microkernel.Import.Shell;

/// <summary>
/// Works out which programs a script calls, and with which arguments, without running anything. Loops over known words
/// are unrolled and functions are followed. Of a condition that the file does not decide, every branch is taken and
/// marked.
/// </summary>
internal sealed partial class ShellScript
{
    private const int StepsMax = 100_000;
    private const int CharactersMax = 20_000_000;
    private const int CallsMax = 16;

    // Programs that run their arguments, each with its options that take a value.
    private static readonly Dictionary<string, string[]> Wrappers = new(StringComparer.Ordinal)
    {
        ["sudo"] = ["-u", "-g"],
        ["env"] = ["-u"],
        ["timeout"] = ["-k", "-s"],
        ["time"] = [],
        ["command"] = [],
        ["exec"] = [],
        ["nohup"] = [],
    };

    private readonly ShellVariables _variables = new();
    private readonly ShellExpansion _expansion;
    private readonly List<ShellCommand> _commands = [];
    private readonly Dictionary<string, Function> _functions = new(StringComparer.Ordinal);
    private readonly HashSet<string> _called = new(StringComparer.Ordinal);

    // For each function that is running, the values that its local variables hide.
    private readonly Stack<Dictionary<string, IReadOnlyList<string>?>> _calls = [];
    private int _steps, _characters;
    private int? _exitLine;

    private ShellScript() => _expansion = new ShellExpansion(_variables);

    /// <summary>Returns the commands in the order in which they would be run.</summary>
    /// <param name="text">The script.</param>
    /// <param name="foreign">Words that begin a line of another language.</param>
    /// <param name="literal">Names that stay as they are, with their <c>$</c>, unless the script sets them.</param>
    public static List<ShellCommand> Read(
        string text, IReadOnlyCollection<string>? foreign = null, params string[] literal)
    {
        var (script, syntax) = (new ShellScript(), new List<ShellSyntax>());
        Array.ForEach(literal, name => script._variables[name] = [$"${name}"]);
        var unread = Try(() => new ShellParser(new ShellScanner(text.ReplaceLineEndings("\n")), foreign ?? [])
            .ReadAll(syntax));
        if ((Try(() => script.Run(syntax)) ?? unread) is { } damage)
        {
            script._commands.Add(new ShellCommand([], damage.Line)
            {
                Damage = new DamagedSourceException(
                    $"{damage.Message}; the rest of the script is not read", damage.Line,
                    damage.Column),
            });
            return script._commands;
        }

        script._commands.AddRange(
            script._functions.Values.Where(function => !script._called.Contains(function.Name.Text)).Select(
                function => new ShellCommand([function.Name], function.Name.Line)
                {
                    Damage = function.Name.Wrong("No command of the file calls this function"),
                }));
        return script._commands;
    }

    private static DamagedSourceException? Try(Action action)
    {
        try
        {
            action();
            return null;
        }
        catch (DamagedSourceException e)
        {
            return e;
        }
    }

    private static List<ShellWord> WithoutWrappers(List<ShellWord> words)
    {
        var at = 0;
        while (at < words.Count && Wrappers.TryGetValue(Path.GetFileName(words[at].Text), out var options))
        {
            for (at++; at < words.Count && WrapperArgument().IsMatch(words[at].Text); at++)
            {
                at += options.Contains(words[at].Text) ? 1 : 0;
            }
        }

        return at < words.Count ? words[at..] : words;
    }

    private void Run(IEnumerable<ShellSyntax> list)
    {
        foreach (var syntax in list.TakeWhile(_ => !IsLeaving))
        {
            switch (syntax)
            {
                case Simple { Words.Count: > 0 } simple:
                    Run(simple);
                    break;
                case Foreign foreign:
                    Count(new ShellWord(string.Empty, foreign.Lines[0].Number, 1),
                        foreign.Lines.Sum(line => line.Text.Length + 1));
                    _commands.Add(new ShellCommand([], foreign.Lines[0].Number)
                    {
                        Input = foreign.Lines,
                        Comments = foreign.Comments,
                        IsConditional = IsConditional,
                    });
                    break;
                case Function function:
                    _functions[function.Name.Text] = function;
                    break;
                case Loop loop:
                    Run(loop);
                    break;
                case Subshell subshell:
                    var exitLine = _exitLine;
                    Within(BlockKind.Subshell, () => Run(subshell.Body));
                    _exitLine = exitLine;
                    break;
                case Repetition repetition:
                    Run(repetition);
                    break;
                case Choice choice:
                    Run(choice);
                    break;
                case Chained chained:
                    RunIf(chained.AfterSuccess ? Outcome : !Outcome, chained.Body);
                    break;
                case Negation:
                    _succeeded = !_succeeded;
                    break;
                case Comparison comparison:
                    _succeeded = new ShellTests(_expansion).Decide(comparison);
                    break;
                case Patterns patterns:
                    Count(patterns.Subject, patterns.Words.Sum(word => word.Text.Length));
                    _succeeded = new ShellTests(_expansion).Decide(patterns);
                    break;
                case Arithmetic arithmetic:
                    arithmetic.Changed.ToList().ForEach(name => _variables[name] = null);
                    _succeeded = null;
                    break;
            }
        }
    }

    private void Run(Simple simple)
    {
        Count(simple.Words[0], simple.Words.Sum(word =>
            word.Text.Length + 1) + (simple.Input?.Lines.Sum(line => line.Text.Length + 1) ?? 0));
        _succeeded = null;
        simple.Words.ForEach(word => _variables.ForgetSetBy(word.Text));
        simple.Input?.Lines.ForEach(line => _variables.ForgetSetBy(line.Text));
        var written = simple.Words.SkipWhile(word => Assignment().IsMatch(word.Text)).ToList();
        if (written is [] or [{ Text: "export" or "readonly" or "declare" or "typeset" or "local" }, ..])
        {
            if (written.Exists(word => ConvertingOption().IsMatch(word.Text)))
            {
                // The value too: with -n it names a variable.
                written.SelectMany(word => word.Text.Split('=')).ToList().ForEach(_variables.MarkConverted);
            }

            simple.Words.ForEach(word => Assign(
                word, isLocal: written is [{ Text: "local" or "declare" or "typeset" }, ..]));
            if (simple.Words.Find(word => OtherCommands.ConfiguresWithin(word.Text)) is { Line: > 0 } hidden)
            {
                _commands.Add(new ShellCommand([], hidden.Line) { Damage = hidden.Wrong(OtherCommands.NotFollowed) });
            }

            return;
        }

        var words = new List<ShellWord>();
        var damage = Try(() => written.ForEach(word => words.AddRange(_expansion.Arguments(word))));
        words = WithoutWrappers(words);
        if (words.Count > 0 && _functions.TryGetValue(words[0].Text, out var function) && written[0].Text != "command"
            && !(function.Name.Text is "pcs" or "crm" && _calls.Count > 0))
        {
            var before = _commands.Count;
            Call(function, damage is null ? [.. words.Skip(1).Select(word => word.Text)] : null, written[0]);
            if (damage is not null
                && _commands.Skip(before).Any(one => one is { Program: "pcs" or "crm", Damage: { } }))
            {
                // What is lost in the function has its cause in this line.
                _commands.Add(new ShellCommand([], written[0].Line) { Damage = damage });
            }
        }
        else if (words.Count > 0 ? !RunBuiltIn(words, isWhole: damage is null) : damage is not null)
        {
            _commands.Add(new ShellCommand(words, written[0].Line)
            {
                Written = string.Join(' ', written.Select(word => word.Text)),
                Input = simple.Input is { Expands: true } input ? [.. input.Lines.Select(_expansion.Line)]
                    : simple.Input?.Lines ?? [],
                Comments = simple.Comments,
                IsConditional = IsConditional,
                IsFed = simple.IsFed,
                Damage = _exitLine is { } line
                    ? written[0].Wrong($"The script has ended before it, in line {line}")
                    : damage,
            });
        }
    }

    // Returns false for what is no part of the shell's own language.
    private bool RunBuiltIn(List<ShellWord> words, bool isWhole)
    {
        int? number = words is [_, var given] && int.TryParse(given.Text, CultureInfo.InvariantCulture, out var parsed)
            ? parsed : null;
        switch (words[0].Text)
        {
            case "shift":
                _variables[ShellVariables.Arguments] = _variables[ShellVariables.Arguments]?.Skip(number ?? 1).ToList();
                return true;
            case "unset" when words is [_, { Text: ShellVariables.Separators }]:
                _variables[ShellVariables.Separators] = [ShellVariables.Blanks];
                return true;
            case "unset" or "read" or "let" or "mapfile" or "readarray" or "getopts":
            case "printf" when words is [_, { Text: "-v" }, ..]:
                words.Skip(1).ToList().ForEach(word => _variables[word.Text.Split('=', '+', '-')[0]] = null);
                return true;
            case "exit":
                _exitLine ??= IsConditional ? null : words[0].Line;

                // The script is taken to have run without an error. Any other end that may come early is reported.
                return !IsConditional || number > 0;
            case "break" or "continue":
                Leave(words[0].Text == "break" ? BlockKind.Loop : BlockKind.Round, number ?? 1);
                return true;
            case "return":
                Leave(BlockKind.Function, 1);
                _succeeded = number is null ? null : number == 0;
                return true;
            case "[" or "test":
                var operands = words.Skip(1).SkipLast(words[0].Text == "[" ? 1 : 0).Select(word => word.Text);
                _succeeded = isWhole ? ShellTests.Decide([.. operands]) : null;
                return true;
            case "true" or "false" or ":":
                _succeeded = words[0].Text != "false";
                return true;
            default:
                _hasRunOthers |= OtherCommands.RunsOthers(words[0].Text);
                return false;
        }
    }

    private void Call(Function function, List<string>? arguments, ShellWord place)
    {
        if (_calls.Count == CallsMax)
        {
            throw place.Wrong($"More than {CallsMax} functions call each other");
        }

        _called.Add(function.Name.Text);
        _calls.Push(new(StringComparer.Ordinal) { [ShellVariables.Arguments] = _variables[ShellVariables.Arguments] });
        _variables[ShellVariables.Arguments] = arguments;
        Within(BlockKind.Function, () => Run(function.Body));
        foreach (var (name, value) in _calls.Pop())
        {
            _variables[name] = value;
        }
    }

    private void Assign(ShellWord word, bool isLocal)
    {
        if (Assignment().Match(word.Text) is not { Success: true } match)
        {
            return;
        }

        var (name, text) = (match.Groups["name"].Value, word.Text[match.Length..]);
        if (isLocal && _calls.TryPeek(out var hidden))
        {
            hidden.TryAdd(name, _variables[name]);
        }

        List<string>? value = null;
        Try(() => value = text is ['(', .. var inner, ')']
            ? ItemsOf(inner)
            : EscapedBlanks().IsMatch(text) ? [Regex.Unescape(text[2..^1])]
            : [_expansion.Value(word with { Text = text })]);
        _variables[name] = match.Groups["index"].Success ? null
            : !match.Groups["more"].Success ? value
            : (_variables[name], value, text) switch
            {
                ({ } before, { } more, ['(', ..]) => [.. before, .. more],
                ([var before], [var more], _) => [before + more],
                _ => null,
            };
    }

    // Null for an array with keys.
    private List<string>? ItemsOf(string array)
    {
        var (scanner, items) = (new ShellScanner(array), new List<string>());
        while (scanner.TryTake("\n") || !scanner.IsAtEnd)
        {
            if (scanner.Rest is ['\n', ..] or [])
            {
                continue;
            }

            if (scanner.TakeWord() is not { Text: not ['[', ..] } word)
            {
                return null;
            }

            items.AddRange(_expansion.Arguments(word).Select(item => item.Text));
        }

        return items;
    }

    private void Count(ShellWord place, int characters)
    {
        if (++_steps > StepsMax || (_characters += characters) > CharactersMax)
        {
            throw place.Wrong($"The script runs more than {StepsMax} commands, or {CharactersMax} characters of them");
        }
    }

    [GeneratedRegex(@"^(?<name>[A-Za-z_]\w*)(?<index>\[[^\]]*\])?(?<more>\+)?=")]
    private static partial Regex Assignment();

    // Of declare: integer, lower case, upper case, reference.
    [GeneratedRegex("^-[A-Za-z]*[ilun]")]
    private static partial Regex ConvertingOption();

    [GeneratedRegex(@"^\$'( |\\[nt])*'$")]
    private static partial Regex EscapedBlanks();

    // An option, a variable of the environment, or the time of timeout.
    [GeneratedRegex(@"^(-|[A-Za-z_]\w*=|[\d.]+[smh]?$)")]
    private static partial Regex WrapperArgument();
}
