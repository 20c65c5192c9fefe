using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Rules;

/// <summary>Evaluates the location constraints of a resource for a node.</summary>
internal static class Locations
{
    /// <summary>Returns the scores of the locations that name a node, or whose rules hold there.</summary>
    public static IEnumerable<(int Score, bool IsForRole)> On(
        ClusterState state, DeclaredResource resource, LocationSpec location, Node node)
    {
        if (location.Node == node.Name)
        {
            yield return (location.Score, IsForRole(location.Role));
        }

        foreach (var rule in location.Rules)
        {
            var context = new RuleContext(node, resource.Object, state.Input.Time, at => state.IsAhead(at))
            {
                RunsThere = Array.Exists(state[resource].Instances, one => one.StickyOn.Has(node.Index)),
            };
            if (!RuleEvaluator.Holds(rule.When, context))
            {
                continue;
            }

            yield return (ScoreOf(rule, node), IsForRole(rule.Role == Role.Unspecified ? location.Role : rule.Role));
        }

        bool IsForRole(Role role) => role == Role.Promoted && resource.IsPromotable;
    }

    /// <summary>Returns what a rule adds on a node where it holds.</summary>
    public static int ScoreOf(LocationRule rule, Node node) => !rule.HasScoreAttribute ? rule.Score
        : node.Attribute(rule.ScoreAttribute) is not { } text ? Scores.MinusInfinity
        : Scores.Add(node.ScoreOf(text), 0);

    /// <summary>Returns the nodes on which it is looked for.</summary>
    public static NodeSet Discovered(ClusterState state, DeclaredResource resource)
    {
        var never = NodeSet.None;
        NodeSet? only = null;
        foreach (var (declared, _) in resource.Locations)
        {
            if (declared.Location.Discovery == ResourceDiscovery.Never)
            {
                never |= Named(state, resource, declared.Location);
            }

            if (declared.Location.Discovery == ResourceDiscovery.Exclusive)
            {
                only = only.GetValueOrDefault() | Named(state, resource, declared.Location);
            }
        }

        return (only ?? NodeSet.All) - never;
    }

    private static NodeSet Named(ClusterState state, DeclaredResource resource, LocationSpec location) =>
        state.Where(node => On(state, resource, location, node).Any());
}
