using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// The arguments of one call of pcs: its options, which may stand anywhere, and its other words one after the other.
/// </summary>
internal sealed class PcsCall
{
    // Those from --transport on are of "cluster setup" until pcs 0.9.
    private static readonly string[] WithValue =
    [
        "-f", "-u", "-p", "--group", "--before", "--after", "--name", "--node", "--request-timeout", "--corosync_conf",
        "--transport", "--rrpmode", "--token", "--token_coefficient", "--join", "--consensus", "--miss_count_const",
        "--fail_recv_const", "--addr0", "--addr1", "--mcast0", "--mcast1", "--mcastport0", "--mcastport1", "--ttl0",
        "--ttl1",
        "--encryption", "--wait_for_all", "--auto_tie_breaker", "--last_man_standing", "--last_man_standing_window",
    ];

    private readonly List<ShellWord> _words = [];
    private int _at;

    public PcsCall(ShellCommand command)
    {
        Place = command.Words.Count > 0 ? command.Words[0] : default;
        Comments = command.Comments;
        for (var at = 1; at < command.Words.Count; at++)
        {
            var word = command.Words[at];
            var parts = word.Text.Split('=', 2);
            if (word.Text is "--clone" or "--master")
            {
                // Options of the clone follow them, as they follow the keywords.
                Options[word.Text] = word;
                _words.Add(word with { Text = word.Text[2..] });
            }
            else if (WithValue.Contains(word.Text) && at + 1 < command.Words.Count)
            {
                Options[word.Text] = command.Words[++at];
            }
            else if (word.Text is ['-', '-', _, ..] or "-h")
            {
                Options[parts[0]] = word with { Text = parts[^1] };
            }
            else if (word.Text != "--")
            {
                _words.Add(word);
            }
        }

        Title = string.Join(' ', _words.TakeWhile(word => word.Text.Length < 60 && !word.Text.Contains('=')).Take(3)
            .Select(word => word.Text).Prepend("pcs"));
    }

    /// <summary>Gets where the command begins.</summary>
    public ShellWord Place { get; }

    /// <summary>Gets the comments before it.</summary>
    public IReadOnlyList<SourceComment> Comments { get; }

    /// <summary>Gets what the report calls it: its first words, and no value.</summary>
    public string Title { get; }

    /// <summary>Gets the options with their values.</summary>
    public Dictionary<string, ShellWord> Options { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the next word; null at the end.</summary>
    public string? Peek => _at < _words.Count ? _words[_at].Text : null;

    /// <summary>Gets whether the next word is <c>NAME=VALUE</c>.</summary>
    public bool IsAtPair => Peek?.IndexOf('=', StringComparison.Ordinal) > 0;

    /// <summary>Gets whether the next word is a name: there is one, and it is no pair.</summary>
    public bool IsAtName => Peek is not null && !IsAtPair;

    /// <summary>Gets the words that are left, without taking them.</summary>
    public IEnumerable<string> Left => _words.Skip(_at).Select(word => word.Text);

    public bool Has(string option) => Options.ContainsKey(option);

    /// <summary>Takes the next word.</summary>
    /// <exception cref="DamagedSourceException">There is none.</exception>
    public ShellWord Next(string expected) => Peek is null ? throw Wrong(expected) : _words[_at++];

    /// <summary>Takes the next word, which is no pair.</summary>
    /// <exception cref="DamagedSourceException">There is none.</exception>
    public ShellWord Name(string expected) => IsAtName && Peek!.Length > 0 ? _words[_at++] : throw Wrong(expected);

    /// <summary>Takes the next words if they are these, with blanks between.</summary>
    public bool TryTake(string keywords)
    {
        var wanted = keywords.Split(' ');
        var isNext = Left.Take(wanted.Length).SequenceEqual(wanted);
        _at += isNext ? wanted.Length : 0;
        return isNext;
    }

    /// <summary>Takes the next word if it is one of these, in any case; null if not.</summary>
    public string? TryTakeOneOf(params string[] keywords) =>
        keywords.Contains(Peek, StringComparer.OrdinalIgnoreCase) ? _words[_at++].Text : null;

    /// <summary>Takes the names that are next, up to a keyword.</summary>
    public List<ShellWord> Names(params string[] until)
    {
        var names = new List<ShellWord>();
        while (IsAtName && !until.Contains(Peek))
        {
            names.Add(_words[_at++]);
        }

        return names;
    }

    /// <summary>Takes the pairs that are next.</summary>
    public List<PcsPair> Pairs()
    {
        var pairs = new List<PcsPair>();
        while (IsAtPair)
        {
            var word = _words[_at++];
            var parts = word.Text.Split('=', 2);
            pairs.Add(new PcsPair(parts[0], parts[1], word));
        }

        return pairs;
    }

    /// <summary>Takes the pairs that end the command.</summary>
    /// <exception cref="DamagedSourceException">Something else follows.</exception>
    public List<PcsPair> LastPairs()
    {
        var pairs = Pairs();
        End();
        return pairs;
    }

    /// <summary>Takes all words that are left.</summary>
    public List<ShellWord> Rest()
    {
        var rest = _words[_at..];
        _at = _words.Count;
        return rest;
    }

    /// <summary>Checks that nothing is left.</summary>
    /// <exception cref="DamagedSourceException">Something is.</exception>
    public void End()
    {
        if (Peek is not null)
        {
            throw Wrong("NAME=VALUE or the end of the command");
        }
    }

    /// <summary>
    /// Returns the exception for an unexpected word. It names the place alone: the word may be part of a password.
    /// </summary>
    public DamagedSourceException Wrong(string expected) => Peek is null
        ? Place.Wrong($"The command ends too early; expected {expected}")
        : _words[_at].Wrong($"Expected {expected} in column {_words[_at].Column}");
}

/// <summary><c>NAME=VALUE</c> among the arguments of pcs; an empty value removes the name.</summary>
internal sealed record PcsPair(string Name, string Value, ShellWord Place);
