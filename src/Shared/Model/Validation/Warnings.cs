using Microkernel.Model.Agents;
using Microkernel.Model.Validation.WarningRules;

namespace Microkernel.Model.Validation;

/// <summary>Collects the warnings about a configuration: what is allowed, but likely to surprise.</summary>
public static class Warnings
{
    private const int WarningsMax = 100;

    private static readonly Func<ObjectSet, IEnumerable<V1.FieldWarning>>[] Checks =
    [
        FencingWarnings.Find, TwoNodeWarnings.Find, RingWarnings.Find,
        ResourceWarnings.Find, WebhookWarnings.Find, ConstraintWarnings.Find, IneffectiveFieldWarnings.Find,
        CheckWarnings.Find,
    ];

    /// <summary>Returns one sentence for each, the most dangerous first; at most 100.</summary>
    /// <param name="all">The whole configuration; it is to be valid (<see cref="ObjectValidator"/>).</param>
    /// <param name="agents">What the cluster knows of agents; null: what is known without a cluster.</param>
    public static IReadOnlyList<string> Find(IReadOnlyCollection<V1.Object> all, AgentTraitsTable? agents = null) =>
        [.. ByField(all, agents).Select(FieldWarnings.Sentence)];

    /// <summary>Returns the same, each with the object that it concerns.</summary>
    public static IReadOnlyList<V1.FieldWarning> ByField(IReadOnlyCollection<V1.Object> all, AgentTraitsTable? agents)
    {
        var set = new ObjectSet([.. all.Where(o => o.Spec() is not null)], agents ?? AgentTraitsTable.Shipped);
        return [.. Checks.SelectMany(check => check(set)).Take(WarningsMax)];
    }

    /// <summary>Returns the warnings that a change causes, and the earlier ones about an object in it.</summary>
    /// <param name="before">The configuration before it.</param>
    /// <param name="after">The configuration after it.</param>
    /// <param name="applied">The objects that were sent.</param>
    /// <param name="agents">What the cluster knows of agents.</param>
    public static IEnumerable<V1.FieldWarning> OfChange(
        IEnumerable<V1.Object> before, IReadOnlyCollection<V1.Object> after, IEnumerable<V1.Object> applied,
        AgentTraitsTable? agents = null)
    {
        var warnings = ByField(after, agents);
        var known = warnings.Count == 0 ? [] : ByField([.. before], agents);
        var sent = applied.Select(one => one.Reference()).ToHashSet();
        return warnings.Where(warning => !known.Contains(warning) || sent.Contains(warning.About));
    }
}
