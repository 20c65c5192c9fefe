using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>A name with a value, and the element that says so.</summary>
internal sealed record NvPair(string Name, string Value, SourceElement Element);

/// <summary>A set of names and values.</summary>
/// <param name="Element">The set.</param>
/// <param name="Rules">Rules of which one must hold for it to count; none: it always counts.</param>
/// <param name="Pairs">What it says.</param>
internal sealed record NvSet(SourceElement Element, IReadOnlyList<SourceElement> Rules, IReadOnlyList<NvPair> Pairs);

/// <summary>Reads sets of names and values: instance_attributes, meta_attributes, utilization and others.</summary>
internal static class NvPairs
{
    // The set of properties that Pacemaker itself and its tools write to wins over all others.
    private const string OfTools = "cib-bootstrap-options";

    /// <summary>
    /// Reads the sets of a name in an element, the first that says a name wins. What counts only by a rule that depends
    /// on a node or the time is reported.
    /// </summary>
    public static IReadOnlyList<NvPair> Read(SourceElement owner, string set, ImportContext context)
    {
        var found = new Dictionary<string, NvPair>(StringComparer.Ordinal);
        foreach (var each in Sets(owner, set, context))
        {
            if (CibSetRules.Holds(each, new CibSubject(), context) != true)
            {
                ReportRule(each, context);
                continue;
            }

            foreach (var pair in each.Pairs.Where(p => !found.TryAdd(p.Name, p)))
            {
                context.Say(
                    NoCounterpart, pair.Element, $"line {found[pair.Name].Element.Line} says it already, and wins");
            }
        }

        return [.. found.Values];
    }

    /// <summary>Returns the sets of a name in an element, what wins first.</summary>
    public static IReadOnlyList<NvSet> Sets(SourceElement owner, string set, ImportContext context) =>
    [
        .. owner.TakeChildren(set).ToList()
            .OrderByDescending(s => s.Find("id")?.Value == OfTools)
            .ThenByDescending(s => CibValues.Score(s.Find("score")?.Value) ?? 0)
            .Select(s => ToSet(s, context)),
    ];

    /// <summary>Reports a set of which no rule holds always.</summary>
    public static void ReportRule(NvSet set, ImportContext context)
    {
        set.Element.TakeWhole();
        context.Say(
            NoCounterpart, set.Element,
            "values that depend on a rule have no counterpart; set them where they should apply");
    }

    /// <summary>Notes attributes as dealt with that only name the element.</summary>
    public static void Ignore(SourceElement element, params ReadOnlySpan<string> attributes)
    {
        foreach (var attribute in attributes)
        {
            element.Take(attribute);
        }
    }

    private static NvSet ToSet(SourceElement element, ImportContext context)
    {
        Ignore(element, "id", "score");
        if (element.Find("id-ref") is { IsHandled: false } reference)
        {
            context.Say(NoCounterpart, reference, "there is no such set in the file");
        }

        // Heartbeat 2 had an element attributes around the pairs.
        var pairs = element.Children.Where(c => c.Name == "nvpair")
            .Concat(element.TakeChildren("attributes").SelectMany(a => a.Children.Where(c => c.Name == "nvpair")));
        return new NvSet(
            element, [.. element.Children.Where(c => c.Name == "rule")],
            [.. pairs.ToList().Select(p => ToPair(p, context)).OfType<NvPair>()]);
    }

    private static NvPair? ToPair(SourceElement pair, ImportContext context)
    {
        pair.TakeWhole();
        if (pair.Find("name")?.Value is not { Length: > 0 } name)
        {
            context.Say(
                NoCounterpart, pair,
                pair.Find("id-ref") is null ? "it has no name" : "there is no such pair in the file");
            return null;
        }

        if (pair.Find("value") is not { } value)
        {
            context.Say(NoCounterpart, pair, "it has no value, which says nothing");
            return null;
        }

        return new NvPair(name, value.Value, pair);
    }
}
