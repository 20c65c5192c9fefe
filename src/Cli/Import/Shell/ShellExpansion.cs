using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>
/// Turns words as they are written into those that a program gets: braces, variables, splitting, quotes.
/// </summary>
internal sealed partial class ShellExpansion(ShellVariables variables)
{
    // Characters that all variables and braces of a file may add: those that double themselves would fill the memory.
    private const int AddedMax = 1_000_000;
    private const int AlternativesMax = 1000;

    private long _added;

    /// <summary>Returns the arguments that a word becomes: none, one or several.</summary>
    /// <exception cref="DamagedSourceException">A value in it is not known.</exception>
    public List<ShellWord> Arguments(ShellWord word) =>
        [.. Alternatives(word).SelectMany(text => Expand(text, word, splits: true))
            .Select(text => word with { Text = text })];

    /// <summary>Returns the value of an assignment.</summary>
    /// <exception cref="DamagedSourceException">A value in it is not known.</exception>
    public string Value(ShellWord word) => string.Join(' ', Expand(word.Text, word, splits: false));

    /// <summary>Returns a line of a here-document, in which quotes are text.</summary>
    public ShellLine Line(ShellLine line)
    {
        try
        {
            var place = new ShellWord(string.Empty, line.Number, 1);
            return line with { Text = string.Join(' ', Expand(line.Text, place, splits: false, isDocument: true)) };
        }
        catch (DamagedSourceException e)
        {
            return line with { Damage = e };
        }
    }

    // web{1,2} and web{1..3}
    private List<string> Alternatives(ShellWord word)
    {
        var (done, open) = (new List<string>(), new Stack<string>([word.Text]));
        while (open.TryPop(out var text))
        {
            if (Braces().Match(text) is not { Success: true } braces)
            {
                done.Add(text);
                continue;
            }

            var items = braces.Groups["list"].Success ? braces.Groups["list"].Value.Split(',') : Numbers(braces);
            foreach (var item in items.Reverse())
            {
                Count(text.Length, word);
                open.Push(braces.Groups["before"].Value + item + text[braces.Length..]);
            }

            if (done.Count + open.Count > AlternativesMax || text.Length > AlternativesMax)
            {
                throw word.Wrong($"The braces make more than {AlternativesMax} words or characters");
            }
        }

        return done;
    }

    private void Count(long characters, ShellWord place)
    {
        if ((_added += characters) > AddedMax)
        {
            throw place.Wrong($"Variables and braces add more than {AddedMax} characters");
        }
    }

    private static IEnumerable<string> Numbers(Match braces)
    {
        var (first, last) = (braces.Groups["first"].Value, braces.Groups["last"].Value);
        var (from, to) =
            (int.Parse(first, CultureInfo.InvariantCulture), int.Parse(last, CultureInfo.InvariantCulture));
        var width = first is ['0', _, ..] || last is ['0', _, ..] ? Math.Max(first.Length, last.Length) : 0;
        return Enumerable.Range(0, Math.Abs(to - from) + 1)
            .Select(step => (from + (step * Math.Sign(to - from))).ToString(CultureInfo.InvariantCulture)
                .PadLeft(width, '0'));
    }

    private List<string> Expand(string text, ShellWord place, bool splits, bool isDocument = false)
    {
        if (Template().IsMatch(text))
        {
            throw place.Wrong("A placeholder stands here; write the value in its place");
        }

        var fields = new Fields();
        var quote = isDocument ? '"' : ' ';
        for (var at = 0; at < text.Length; at++)
        {
            var (sign, next) = (text[at], at + 1 < text.Length ? text[at + 1] : '\0');
            if (!isDocument && (quote == ' ' ? sign is '"' or '\'' : sign == quote))
            {
                quote = quote == ' ' ? sign : ' ';
                fields.HasQuotes = true;
            }
            else if (quote != '\'' && sign == '\\'
                && (quote == ' ' || next is '$' or '`' or '\\' or '\n' || (next == '"' && !isDocument)))
            {
                fields.Append(next is '\n' or '\0' ? string.Empty : next.ToString());
                at++;
            }
            else if (quote != '\'' && (sign == '`'
                || (sign == '$' && (next is '(' or '?' or '$' or '!' or '#' || (next == '\'' && quote == ' ')))))
            {
                throw ShellVariables.Computed(place);
            }
            else if (quote != '\'' && sign == '$' && Variable().Match(text, at) is { Success: true } variable)
            {
                var words = variables.Find(variable.Groups["name"].Value, place);
                Count(words.Sum(word => word.Length + 1), place);
                if (splits && quote == ' ' && !words.All(variables.SplitsAtBlanks))
                {
                    throw place.Wrong("The script has changed IFS, which is not followed; write the words here");
                }

                fields.Append(words, splits && quote == ' ');
                at += variable.Length - 1;
            }
            else
            {
                fields.Append(sign.ToString());
            }
        }

        return fields.End();
    }

    [GeneratedRegex(
        """^(?<before>([^"'\\$`{]|\\.|"[^"]*"|'[^']*'|\$\{[^{}]*\}|\$(?!\{))*)\{((?<list>[^"'{},]*(,[^"'{},]*)+)|(?<first>\d{1,4})\.\.(?<last>\d{1,4}))\}""")]
    private static partial Regex Braces();

    [GeneratedRegex(@"\G\$((?<name>[A-Za-z_]\w*|[\d@*])|\{(?<name>([^{}]|\{[^{}]*\})*)\})")]
    private static partial Regex Variable();

    // Of Jinja, as Ansible and Salt have it, and of ERB. Go's {{.Name}} is an argument of container engines.
    [GeneratedRegex(@"\{\{(?!\s*\.)|<%=")]
    private static partial Regex Template();

    /// <summary>The words that one word becomes.</summary>
    private sealed class Fields
    {
        private readonly List<string> _done = [];
        private readonly StringBuilder _open = new();
        private bool _isEmptyList;

        /// <summary>Gets or sets whether the open one is a word also when it is empty.</summary>
        public bool HasQuotes { get; set; }

        public void Append(string text) => _open.Append(text);

        public void Append(IReadOnlyList<string> words, bool splits)
        {
            _isEmptyList |= words.Count == 0;
            var (parts, isQuoted) = (splits ? string.Join(' ', words).Split(' ', '\t', '\n') : words, !splits);
            for (var i = 0; i < parts.Count; i++)
            {
                if (i > 0)
                {
                    End();
                    HasQuotes = isQuoted;
                }

                _open.Append(parts[i]);
            }
        }

        public List<string> End()
        {
            if (_open.Length > 0 || (HasQuotes && !_isEmptyList))
            {
                _done.Add(_open.ToString());
            }

            _open.Clear();
            return _done;
        }
    }
}
