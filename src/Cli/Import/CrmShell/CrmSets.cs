using Microkernel.Import.Cib;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>The resource sets of a constraint (crm(8), "Syntax: Resource sets").</summary>
/// <remarks>
/// The words are first divided into stretches: what a pair of brackets encloses, and what stands between such pairs.
/// A resource_set has one role or action for all of its members, so a stretch gives a set for each series of members
/// that agree in it.
/// </remarks>
internal static class CrmSets
{
    private const string Sequential = "sequential", RequireAll = "require-all";

    /// <summary>Returns the two parts of <c>NAME[:SUFFIX]</c>; the suffix is null when there is none.</summary>
    public static (string Name, string? Suffix) Split(string text) =>
        text.Split(':', 2) is [var name, var suffix] ? (name, suffix.Length > 0 ? suffix : null) : (text, null);

    /// <summary>Adds the sets that the words describe to a constraint.</summary>
    /// <param name="constraint">The constraint.</param>
    /// <param name="words">Resources, brackets and options.</param>
    /// <param name="suffixName">What the suffix of a resource is in this constraint: "role" or "action".</param>
    /// <exception cref="DamagedSourceException">The words are no sets.</exception>
    public static void Read(SourceElement constraint, IEnumerable<CrmWord> words, string suffixName)
    {
        var sets = Stretches([.. words.SelectMany(DetachBrackets)]).SelectMany(SetsOf).ToList();
        if (sets.Count == 0)
        {
            throw new DamagedSourceException("Expected a resource", constraint.Line, constraint.Column);
        }

        sets.ForEach(set => constraint.Add(ToElement(set, suffixName)));
    }

    // "(a" and "b)" are two words each.
    private static IEnumerable<CrmWord> DetachBrackets(CrmWord word)
    {
        var start = word.Text.Length - word.Text.TrimStart('(', '[').Length;
        var end = word.Text.TrimEnd(')', ']').Length;
        for (var at = 0; at < word.Text.Length;)
        {
            var next = at >= start && at < end ? end : at + 1;
            yield return new CrmWord(word.Text[at..next], null, string.Empty, word.Line, word.Column + at);
            at = next;
        }
    }

    private static IEnumerable<Stretch> Stretches(List<CrmWord> words)
    {
        for (var at = 0; at < words.Count;)
        {
            var first = words[at];
            var closing = first.Text switch { "(" => ")", "[" => "]", _ => null };
            var from = closing is null ? at : at + 1;
            var inside = words.Skip(from).TakeWhile(w => w.Text is not ("(" or ")" or "[" or "]")).ToList();
            at = from + inside.Count;
            if (inside.Count == 0 || (closing is not null && inside.TrueForAll(IsOption)))
            {
                throw Expected("a resource", words[Math.Min(at, words.Count - 1)]);
            }

            if (closing is not null && (at == words.Count || words[at++].Text != closing))
            {
                throw new DamagedSourceException(
                    $"Expected \"{closing}\" for this \"{first.Text}\"; sets cannot be nested", first.Line,
                    first.Column);
            }

            yield return new Stretch(inside, new Options(IsSequential: closing is null, RequiresAll: closing != "]"));
        }
    }

    // An option counts for the set that it stands in and for the later sets of its stretch, as "crm configure show xml"
    // has it.
    private static List<Set> SetsOf(Stretch stretch)
    {
        var (sets, options) = (new List<Set>(), stretch.Defaults);
        foreach (var word in stretch.Words)
        {
            if (IsOption(word))
            {
                options = With(options, word);
                if (sets.Count > 0)
                {
                    sets[^1] = sets[^1] with { Options = options };
                }

                continue;
            }

            var (name, suffix) = Split(word.Text);
            if (sets.Count == 0 || !string.Equals(sets[^1].Suffix, suffix, StringComparison.OrdinalIgnoreCase))
            {
                sets.Add(new Set([], suffix, options));
            }

            sets[^1].Members.Add(word with { Text = name });
        }

        return sets;
    }

    private static bool IsOption(CrmWord word) => word.Text.Contains('=', StringComparison.Ordinal);

    private static Options With(Options options, CrmWord option)
    {
        var parts = option.Text.Split('=', 2);
        return (parts[0], CibValues.Flag(parts[1])) switch
        {
            (Sequential, { } value) => options with { IsSequential = value },
            (RequireAll, { } value) => options with { RequiresAll = value },
            _ => throw Expected($"a resource, {Sequential}=true|false or {RequireAll}=true|false", option),
        };
    }

    private static SourceElement ToElement(Set set, string suffixName)
    {
        var place = set.Members[0];
        var element = CrmReader.New(place, "resource_set", "set", string.Join(' ', set.Members.Select(m => m.Text)));
        if (!set.Options.IsSequential)
        {
            CrmReader.Set(element, Sequential, "false", place);
        }

        if (!set.Options.RequiresAll)
        {
            CrmReader.Set(element, RequireAll, "false", place);
        }

        if (set.Suffix is not null)
        {
            CrmReader.Set(element, suffixName, set.Suffix, place);
        }

        foreach (var member in set.Members)
        {
            var reference = CrmReader.New(member, "resource_ref", member.Text);
            CrmReader.Set(reference, "id", member.Text, member);
            element.Add(reference);
        }

        return element;
    }

    private static DamagedSourceException Expected(string what, CrmWord found) =>
        new($"Expected {what}, found \"{found.Text}\"", found.Line, found.Column);

    private readonly record struct Options(bool IsSequential, bool RequiresAll);

    private sealed record Stretch(List<CrmWord> Words, Options Defaults);

    private sealed record Set(List<CrmWord> Members, string? Suffix, Options Options);
}
