using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of constraints that do less than they seem to.</summary>
internal static class ConstraintWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        var together = set.Of(SpecOneofCase.Colocation)
            .SelectMany(o => ConstraintPairs.Of(o.Colocation)).Select(p => Pair(set, p.Resource, p.With)).ToHashSet();
        var follows = set.Of(SpecOneofCase.Colocation).Where(o => o.Colocation.Score > 0)
            .SelectMany(o => ConstraintPairs.Of(o.Colocation))
            .ToLookup(p => Place(set, p.Resource), p => Place(set, p.With));
        var anchors = set.Of(SpecOneofCase.Colocation).SelectMany(o => Anchors(set, o.Colocation))
            .ToLookup(p => p.Resource, p => p.With);
        foreach (var o in set.Of(SpecOneofCase.Order).Where(
            o => o.Order.EffectiveKind() == OrderKind.Mandatory && o.Order.Sets.Count == 0))
        {
            var (first, then) = (o.Order.First, o.Order.Then);
            var pair = Pair(set, first, then);
            var isJoined = pair.Item1 == pair.Item2 || together.Contains(pair)
                || Reachable.From(pair.Item1, follows).Contains(pair.Item2)
                || Reachable.From(pair.Item2, follows).Contains(pair.Item1)
                || Reachable.From(pair.Item1, anchors).Overlaps(Reachable.From(pair.Item2, anchors));
            if (!isJoined)
            {
                yield return o.Warning(
                    $"{then} starts after {first}, and no Colocation says that they run on the"
                    + " same node");
            }
        }

        foreach (var warning in NowhereToRun(set))
        {
            yield return warning;
        }
    }

    /// <summary>
    /// Returns the pairs in which one must follow another that is on a single node. Two resources that follow the same
    /// clone, or only prefer the same resource, may still be apart.
    /// </summary>
    private static IEnumerable<(string Resource, string With)> Anchors(ObjectSet set, ColocationSpec spec)
    {
        var isBinding = spec.Score >= Scores.Infinity && spec.NodeAttribute is "" or "#uname";
        return from pair in isBinding ? ConstraintPairs.Of(spec) : []
               where RoleOf(pair.Resource, spec.ResourceRole) != Role.Unpromoted
               let anchor = Place(set, pair.With)
               let clone = set.Find(SpecOneofCase.Group, anchor)?.Group.Clone_
                   ?? set.Find(SpecOneofCase.Resource, anchor)?.Resource.Clone_
               where clone is null
                   || (clone.Promotable is { Max: <= 1 } && RoleOf(pair.With, spec.WithRole) == Role.Promoted)
               select (Place(set, pair.Resource), anchor);

        Role RoleOf(string name, Role ofPair) =>
            spec.Sets.FirstOrDefault(one => one.Resources.Contains(name))?.Role ?? ofPair;
    }

    // Unordered, members of a group standing for the group.
    private static (string, string) Pair(ObjectSet set, string a, string b)
    {
        var (x, y) = (Place(set, a), Place(set, b));
        return string.CompareOrdinal(x, y) <= 0 ? (x, y) : (y, x);
    }

    private static string Place(ObjectSet set, string name) =>
        set.GroupOf.TryGetValue(name, out var group) ? group.Name() : name;

    private static IEnumerable<FieldWarning> NowhereToRun(ObjectSet set)
    {
        var members = set.Of(SpecOneofCase.Node)
            .Where(n => n.Node.EffectiveRole() == NodeRole.Member).Select(n => n.Name()).ToHashSet();
        var bans = set.Of(SpecOneofCase.Location)
            .Where(o => o.Location.Score <= Scores.MinusInfinity && members.Contains(o.Location.Node))
            .GroupBy(o => o.Location.Resource, o => o.Location.Node);
        foreach (var ban in bans.Where(b => members.Count > 0 && b.Distinct().Count() == members.Count))
        {
            yield return FieldWarnings.General($"{ban.Key}: -INFINITY on every node: it can run nowhere");
        }
    }
}
