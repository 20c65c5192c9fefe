using Microkernel.Model.Agents;
using Microkernel.Model.Validation.Rules;

namespace Microkernel.Model.Validation;

/// <summary>
/// Finds everything in objects that cannot be accepted. Problems come in the order of the objects; none means that
/// the set can be stored. What may surprise but is allowed: see <see cref="Warnings"/>.
/// </summary>
public static class ObjectValidator
{
    /// <summary>Most problems that are listed.</summary>
    public const int ProblemsMax = ProblemCollector.ProblemsMax;

    private static readonly Action<V1.Object, ProblemCollector>[] ObjectRules =
    [
        MetadataRules.Check, FieldRules.Check, ClusterRules.Check, NodeRules.Check, RingRules.Check, FencingRules.Check,
        ResourceRules.Check, CloneRules.Check, LocationRules.Check, ColocationRules.Check, OrderingRules.Check,
        SecretRules.Check, AlertRules.Check, FileRules.Check, ParameterSizeRules.Check,
    ];

    private static readonly Action<ObjectSet, ProblemCollector>[] SetRules =
    [
        UniquenessRules.Check, ReferenceRules.Check, GroupRules.Check, CycleRules.Check, ExclusiveUseRules.Check,
        ParameterSizeRules.Check, FencingRules.Check, ArbiterRules.Check, FileRules.Check, NotifyRules.Check,
    ];

    /// <summary>Checks one object by itself.</summary>
    public static IReadOnlyList<FieldProblem> Validate(V1.Object @object)
    {
        var problems = new ProblemCollector();
        Check(@object, AgentTraitsTable.Shipped, problems);
        return problems.Problems;
    }

    /// <summary>Checks each object, and then all of them together as the whole configuration.</summary>
    public static IReadOnlyList<FieldProblem> ValidateSet(
        IReadOnlyCollection<V1.Object> all, AgentTraitsTable? agents = null) => ValidateSet(all, all, agents);

    private static IReadOnlyList<FieldProblem> ValidateSet(
        IReadOnlyCollection<V1.Object> all, IEnumerable<V1.Object> notChecked, AgentTraitsTable? agents)
    {
        agents ??= AgentTraitsTable.Shipped;
        var problems = new ProblemCollector();
        foreach (var @object in notChecked)
        {
            Check(@object, agents, problems);
        }

        // Rules over the whole read specs, so objects without one must be repaired first.
        if (all.All(o => o.Spec() is not null))
        {
            var set = new ObjectSet(all, agents);
            foreach (var rule in SetRules)
            {
                rule(set, problems);
            }
        }

        return problems.Problems;
    }

    /// <summary>
    /// Checks a whole configuration after a change. What an earlier version accepted, and a rule of today would not,
    /// holds up only a change of that object itself.
    /// </summary>
    /// <param name="before">What is stored.</param>
    /// <param name="after">What is to be stored.</param>
    /// <param name="changed">The objects that are new or different.</param>
    /// <param name="agents">What the cluster knows of agents; null: what is known without a cluster.</param>
    public static IReadOnlyList<FieldProblem> ValidateChange(
        IEnumerable<V1.Object> before, IReadOnlyCollection<V1.Object> after, IReadOnlyCollection<V1.Object> changed,
        AgentTraitsTable? agents = null)
    {
        var kept = before.ToHashSet<V1.Object>(ReferenceEqualityComparer.Instance);
        kept.ExceptWith(changed);
        var problems = ValidateSet(after, after.Where(one => !kept.Contains(one)), agents);
        if (problems.Count == 0)
        {
            return [];
        }

        var known = ValidateSet([.. before], agents).ToHashSet();
        return [.. problems.Where(problem => !known.Contains(problem)
            || changed.Any(one => one.KindName() == problem.Kind && one.Name() == problem.Name))];
    }

    private static void Check(V1.Object @object, AgentTraitsTable agents, ProblemCollector problems)
    {
        if (@object.Spec() is null)
        {
            problems.Add(@object, "kind", null, "The object has no spec, so no kind", $"one of {Kinds.Names}");
            return;
        }

        foreach (var rule in ObjectRules)
        {
            rule(@object, problems);
        }

        FencingRules.CheckTrust(@object, agents, problems);
    }
}
