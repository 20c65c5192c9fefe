using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Model;

/// <summary>Reads from groups and order constraints which resource stops before which. Pure.</summary>
public static class ResourceDependencies
{
    /// <summary>
    /// For each resource those that stop after it. Only neighbours are named, so that this grows as the groups do.
    /// </summary>
    public static ILookup<string, string> Of(IEnumerable<Object> groups, IEnumerable<OrderSpec> orders) =>
        Of(groups, orders, PairsOf);

    /// <summary>
    /// For each resource those without which it must not run. An optional order only gives a sequence, and a member of
    /// a set of which one is enough can be spared while another one runs.
    /// </summary>
    public static ILookup<string, string> Required(
        IReadOnlyCollection<Object> groups, IEnumerable<OrderSpec> orders, IReadOnlySet<string> running)
    {
        return Of(
            groups, orders.Where(order => order.Kind != OrderKind.Optional),
            order => PairsOf(order).Where(pair => !order.Sets.Any(set => Spares(set, pair))));

        bool Spares(ResourceSet set, (string Dependent, string Dependency) pair) =>
            !set.EffectiveRequireAll() && set.Resources.Contains(pair.Dependency)
            && !set.Resources.Contains(pair.Dependent)
            && set.Resources.Any(other => other != pair.Dependency && Runs(other));

        bool Runs(string name) => groups.FirstOrDefault(group => group.Name() == name) is { } found
            ? running.IsSupersetOf(found.Group.Members)
            : running.Contains(name);
    }

    private static ILookup<string, string> Of(
        IEnumerable<Object> groups, IEnumerable<OrderSpec> orders,
        Func<OrderSpec, IEnumerable<(string Dependent, string Dependency)>> pairsOf)
    {
        var members = groups.Where(group => group.Group.Members.Count > 0)
            .ToDictionary(group => group.Name(), group => group.Group.Members);
        var inGroups = members.Values.SelectMany(names => names.Skip(1).Zip(names));
        // What only outlasts a demotion may still have to stop before the clone does.
        var isOfDemotion = orders.ToLookup(order => order.FirstAction == OrderAction.Demote);
        var firm = isOfDemotion[false].SelectMany(pairsOf).ToList();
        var opposed = firm.Select(pair => (Dependent: pair.Dependency, Dependency: pair.Dependent));
        var byOrders = firm.Concat(isOfDemotion[true].SelectMany(pairsOf).Except(opposed)).Select(pair => (
            members.TryGetValue(pair.Dependent, out var above) ? above[0] : pair.Dependent,
            members.TryGetValue(pair.Dependency, out var below) ? below[^1] : pair.Dependency));
        return inGroups.Concat<(string Dependent, string Dependency)>(byOrders).Distinct()
            .Where(pair => pair.Dependent != pair.Dependency).ToLookup(pair => pair.Dependent, pair => pair.Dependency);
    }

    private static IEnumerable<(string Dependent, string Dependency)> PairsOf(OrderSpec order)
    {
        var firstEnds = Ends(order.FirstAction);
        var thenEnds = order.ThenAction == OrderAction.Unspecified ? firstEnds : Ends(order.ThenAction);
        // An order between a stop and a start says nothing of two stops.
        if (order.Kind == OrderKind.Serialize || firstEnds != thenEnds)
        {
            return [];
        }

        if (firstEnds)
        {
            return ConstraintPairs.Of(order);
        }

        return order is { HasSymmetrical: true, Symmetrical: false }
            ? []
            : ConstraintPairs.Of(order).Select(pair => (pair.Then, pair.First));
    }

    private static bool Ends(OrderAction action) => action is OrderAction.Stop or OrderAction.Demote;
}
