namespace Microkernel.Model;

/// <summary>
/// Picks objects by their labels: <c>KEY=VALUE</c>, <c>KEY!=VALUE</c> or <c>KEY</c>, with commas between; all must
/// hold.
/// </summary>
public sealed class LabelSelector
{
    /// <summary>What a message expects.</summary>
    public const string Expected = "KEY=VALUE, KEY!=VALUE or KEY";

    private readonly List<(string Key, string? Value, bool IsNot)> _terms;

    private LabelSelector(List<(string Key, string? Value, bool IsNot)> terms) => _terms = terms;

    /// <summary>
    /// Gets whether an object needs a label to be picked; <c>KEY!=VALUE</c> alone picks all that have none.
    /// </summary>
    public bool NeedsLabel => _terms.Exists(term => !term.IsNot);

    /// <summary>Reads one; null where a term has no key.</summary>
    public static LabelSelector? Parse(string text)
    {
        var terms = text.Split(',').Select(term => term.Split('=', 2)).Select(parts =>
            (Key: parts[0].TrimEnd('!').Trim(), Value: parts.ElementAtOrDefault(1)
                ?.TrimStart('='), IsNot: parts.Length == 2
                && parts[0].EndsWith('!')))
            .ToList();
        return terms.Exists(term => term.Key.Length == 0) ? null : new LabelSelector(terms);
    }

    /// <summary>Tells whether it picks an object.</summary>
    public bool Matches(V1.Object item) =>
        _terms.TrueForAll(term => item.Metadata?.Labels.GetValueOrDefault(term.Key) is var value
        && (term.Value is null ? value is not null : (value == term.Value) != term.IsNot));

    /// <inheritdoc/>
    public override string ToString() =>
        string.Join(',', _terms.Select(term =>
            term.Value is null ? term.Key : $"{term.Key}{(term.IsNot ? "!=" : "=")}{term.Value}"));
}
