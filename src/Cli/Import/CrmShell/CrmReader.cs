using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>The words of a command, one after the other.</summary>
internal sealed class CrmReader(IReadOnlyList<CrmWord> words)
{
    // Where a list of attributes ends.
    private static readonly HashSet<string> Sections = new(StringComparer.OrdinalIgnoreCase)
    {
        "params", "meta", "utilization", "operations", "op", "op_params", "op_meta", "rule", "attributes",
    };

    public int At { get; private set; }

    public int Count => words.Count;

    /// <summary>Gets the next word; null at the end.</summary>
    public CrmWord? Peek => At < words.Count ? words[At] : null;

    /// <summary>Takes the next word.</summary>
    /// <exception cref="DamagedSourceException">There is none.</exception>
    public CrmWord Next(string expected = "another word")
    {
        if (At < words.Count)
        {
            return words[At++];
        }

        var last = words[^1];
        throw new DamagedSourceException(
            $"The command ends here; expected {expected}", last.Line, last.Column + last.Text.Length);
    }

    /// <summary>Takes a name: a word without '='.</summary>
    /// <exception cref="DamagedSourceException">There is none.</exception>
    public CrmWord Name(string expected)
    {
        var word = Next(expected);
        return word.Key is null
            ? word : throw new DamagedSourceException($"Expected {expected}", word.Line, word.Column);
    }

    /// <summary>Takes the next word if it is this one, in any case.</summary>
    public bool TryTake(string keyword)
    {
        var isNext = Peek?.Is(keyword) == true;
        At += isNext ? 1 : 0;
        return isNext;
    }

    /// <summary>Takes all words that are left.</summary>
    public List<CrmWord> TakeRest()
    {
        var rest = words.Skip(At).ToList();
        At = words.Count;
        return rest;
    }

    /// <summary>Begins an element whose id is the next word.</summary>
    public SourceElement Element(CrmWord command, string name)
    {
        var id = Name("a name");
        var element = New(command, name, command.Text.ToLowerInvariant(), id.Text);
        Set(element, "id", id.Text, id);
        return element;
    }

    /// <summary>Makes an element at the place of a word.</summary>
    /// <param name="place">The word.</param>
    /// <param name="name">Its name in the CIB.</param>
    /// <param name="shown">What messages call it.</param>
    /// <param name="label">What follows that in messages.</param>
    public static SourceElement New(CrmWord place, string name, string shown, string label = "") =>
        new(name, place.Line, place.Column, SourceStyle.Commands)
        {
            Shown = label.Length > 0 ? $"{shown} {label}" : shown,
        };

    /// <summary>Adds an attribute at the place of a word.</summary>
    public static void Set(SourceElement element, string name, string value, CrmWord place) =>
        element.Add(new SourceAttribute(element, name, value, place.Line, place.Column));

    /// <summary>Fills a set: <c>[$id=ID | $id-ref=ID] [SCORE:] [rule ...] NAME=VALUE ...</c>.</summary>
    /// <param name="set">The set.</param>
    /// <param name="shown">What messages call it.</param>
    /// <param name="isNamed">Whether a word with a colon is its id, rather than its score.</param>
    public void Fill(SourceElement set, string shown, bool isNamed = false)
    {
        set.IsHandled = true;
        if (Peek is { Key: "$id" or "$id-ref" } id)
        {
            Next();
            Set(set, id.Key[1..], id.Value, id);
        }

        if (Peek is { Key: null } head && head.Text.Length > 1 && head.Text.EndsWith(':'))
        {
            Next();
            Set(set, isNamed ? "id" : "score", head.Text[..^1], head);
        }

        while (Peek?.Is("rule") == true)
        {
            CrmLocation.Rule(Next(), this, set);
        }

        while (Peek is { } word && (word.Key is not null || !Sections.Contains(word.Text)))
        {
            Next();
            set.Add(Pair(word, shown));
        }
    }

    // NAME=VALUE; NAME alone has no value; $ID:NAME=VALUE; @ID[:NAME] is that pair of another set.
    private static SourceElement Pair(CrmWord word, string shown)
    {
        var pair = new SourceElement("nvpair", word.Line, word.Column, SourceStyle.Commands);
        var name = word.Key ?? word.Text;
        if (name.StartsWith('@') || name.StartsWith('$'))
        {
            var parts = name[1..].Split(':', 2);
            Set(pair, name[0] == '@' ? "id-ref" : "id", parts[0], word);
            if (name[0] == '$' || parts.Length > 1)
            {
                Set(pair, "name", parts[^1], word);
            }
        }
        else
        {
            Set(pair, "name", name, word);
        }

        pair.Shown = $"{shown} {name}";
        if (word.Key is not null)
        {
            Set(pair, "value", word.Value, word);
            pair.Shown += $"=\"{pair.Find("value")!.ToString()["value=".Length..]}\"";
        }

        return pair;
    }
}
