using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Where resources may run, as far as groups and constraints say it for certain.</summary>
internal sealed class ResourcePlaces(ObjectSet set)
{
    private readonly HashSet<string> _nodes =
        [.. set.Of(SpecOneofCase.Node).Where(n => n.Node.EffectiveRole() == NodeRole.Member).Select(n => n.Name())];

    private readonly ILookup<string, LocationSpec> _locations =
        set.Of(SpecOneofCase.Location).Select(l => l.Location).ToLookup(l => l.Resource);

    private readonly HashSet<(string, string)> _together =
    [
        .. set.Of(SpecOneofCase.Colocation).Select(c => c.Colocation)
            .Where(c => c.Score >= Scores.Infinity
                && c is { ResourceRole: Role.Unspecified, WithRole: Role.Unspecified })
            .SelectMany(c => new[] { (c.Resource, c.With), (c.With, c.Resource) }),
    ];

    /// <summary>
    /// Tells whether two resources may be on two nodes that both could have: not where they have to be together, nor
    /// where each has its own nodes, whose disks then only have the same name.
    /// </summary>
    public bool MayBeApart(V1.Object first, V1.Object second)
    {
        var (one, other) = (WholeOf(first), WholeOf(second));
        if (one == other || new[] { first.Name(), one }.Any(
            a => _together.Contains((a, second.Name())) || _together.Contains((a, other))))
        {
            return false;
        }

        return _nodes.Count == 0 || NodesOf(first, one).Overlaps(NodesOf(second, other));
    }

    private string WholeOf(V1.Object resource) =>
        set.GroupOf.GetValueOrDefault(resource.Name())?.Name() ?? resource.Name();

    private HashSet<string> NodesOf(V1.Object resource, string whole)
    {
        var nodes = _nodes.ToHashSet();
        foreach (var location in _locations[resource.Name()].Concat(resource.Name() == whole ? [] : _locations[whole]))
        {
            if (location.Role == Role.Unspecified && location.Score <= Scores.MinusInfinity)
            {
                nodes.Remove(location.Node);
            }

            foreach (var rule in location.Rules.Where(
                r => r is { Role: Role.Unspecified, WorthCase: LocationRule.WorthOneofCase.Score }
                    && r.Score <= Scores.MinusInfinity))
            {
                if (NamesOf(rule.When) is { } kept)
                {
                    nodes.IntersectWith(kept);
                }
            }
        }

        return nodes;
    }

    /// <summary>The nodes that a rule leaves alone, where all that it says is that the name is none of these.</summary>
    private static List<string>? NamesOf(Rule rule)
    {
        var tests = rule.Terms.Select(t => t.Attribute).ToList();
        return rule.Combination != RuleCombination.Any
            && tests.TrueForAll(t => t is { Attribute: "#uname", Comparison: AttributeComparison.NotEqual })
            ? tests.ConvertAll(t => t.Value)
            : null;
    }
}
