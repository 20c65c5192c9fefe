using Microkernel.Import.Sources;
using Microkernel.Model;

namespace Microkernel.Import.Cib;

/// <summary>What the values of a set are looked up for.</summary>
/// <param name="Class">The class of the agent; null where it is about no resource.</param>
/// <param name="Provider">The agent's provider.</param>
/// <param name="Type">The agent's name.</param>
/// <param name="Operation">An operation; null where it is about none.</param>
/// <param name="Interval">The operation's interval.</param>
internal sealed record CibSubject(
    string? Class = null, string? Provider = null, string? Type = null, string? Operation = null,
    TimeSpan Interval = default);

/// <summary>
/// Judges the rules of sets of values: on the agent, on the operation, and of a saved state on the time when it was. A
/// location's rules are another matter (<see cref="CibRules"/>).
/// </summary>
internal static class CibSetRules
{
    /// <summary>Tells whether a set counts; null where that depends on a node, or on the time.</summary>
    public static bool? Holds(NvSet set, CibSubject subject, ImportContext context) =>
        set.Rules.Count == 0 ? true : Any(set.Rules.Select(r => Holds(r, subject, context)));

    private static bool? Holds(SourceElement rule, CibSubject subject, ImportContext context)
    {
        var terms = rule.Children.Select(t => HoldsTerm(t, subject, context)).ToList();
        return "or".Equals(rule.Find("boolean-op")?.Value, StringComparison.OrdinalIgnoreCase) ? Any(terms)
            : Any(terms.Select(t => !t)) is { } fails ? !fails && terms.Count > 0 : (bool?)null;
    }

    private static bool? HoldsTerm(SourceElement term, CibSubject subject, ImportContext context)
    {
        switch (term.Name)
        {
            case "rule":
                return Holds(term, subject, context);
            case "rsc_expression":
                return subject.Class is not null && Agrees("class", subject.Class)
                    && Agrees("provider", subject.Provider) && Agrees("type", subject.Type);
            case "op_expression":
                return subject.Operation is not null && Agrees("name", subject.Operation)
                    && (term.Find("interval") is not { } interval
                        || CibValues.Time(interval.Value) == subject.Interval);
            case "date_expression" when context.Saved is { } saved:
                return CibDates.Test(term) is { } test && DateExpression.Holds(test, saved.Time, _ => { });
            default:
                return context.Saved is null ? null : false;
        }

        bool Agrees(string attribute, string? value) => term.Find(attribute) is not { } said || said.Value == value;
    }

    private static bool? Any(IEnumerable<bool?> terms)
    {
        bool? result = false;
        foreach (var term in terms)
        {
            if (term == true)
            {
                return true;
            }

            result = term is null ? null : result;
        }

        return result;
    }
}
