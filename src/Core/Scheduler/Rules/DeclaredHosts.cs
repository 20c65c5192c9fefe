using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Rules;

/// <summary>
/// Finds the hosts that a service's own Locations allow, whatever the cluster's state. A ban by a command rules out no
/// host, and neither does a rule that depends on the time or on what drivers report.
/// </summary>
/// <param name="configuration">The declared resources and constraints.</param>
/// <param name="nodes">The declared nodes.</param>
public sealed class DeclaredHosts(ClusterConfiguration configuration, IReadOnlyCollection<V1.Object> nodes)
{
    /// <summary>Returns the names of the hosts for a resource, or for its promoted role.</summary>
    public IEnumerable<string> Of(string resource, bool isRole) =>
        from node in nodes
        where node.Node.EffectiveRole() != NodeRole.Witness
        where configuration.ByName.GetValueOrDefault(resource) is not { } declared
            || Allows(declared, AsDeclared(node), isRole)
        select node.Name();

    /// <summary>Returns whether operators set all the attributes that a rule reads.</summary>
    public static bool ReadsDeclaredAttributes(LocationRule rule, IEnumerable<V1.Object> nodes) =>
        TermsOf(rule.When).Select(term => term.Attribute?.Attribute ?? "").Append(rule.ScoreAttribute).All(name =>
            name is "" or "#uname" or "#id" or "#kind" || nodes.Any(node => node.Node.Attributes.ContainsKey(name)));

    private static IEnumerable<RuleTerm> TermsOf(Rule? rule) =>
        (rule?.Terms ?? []).SelectMany(term => term.Rule is { } inner ? TermsOf(inner) : [term]);

    private Node AsDeclared(V1.Object node) => new(0, new NodeObservation
    {
        Name = node.Name(),
        Id = node.Node.Id,
        Condition = NodeCondition.Online,
        Attributes = node.Node.Attributes,
    }, configuration.Spec);

    /// <summary>A group is one service, and a member runs only beside those that come before it.</summary>
    private bool Allows(DeclaredResource resource, Node node, bool isRole)
    {
        var needed = resource.TopLevel.Members.TakeWhile(member => member != resource).Append(resource);
        var total = resource.TopLevel.Members.SelectMany(member => ScoresOf(member, node))
            .Where(one => one is { Counts: true, IsForRole: false, Score: > Scores.MinusInfinity })
            .Select(one => one.Score).Aggregate(0, Scores.Add);
        return total >= 0 && needed.All(member => Admits(member, node, isRole));
    }

    private bool Admits(DeclaredResource member, Node node, bool isRole)
    {
        var scores = ScoresOf(member, node).ToList();
        var isForbidden = scores.Exists(one => one.Score <= Scores.MinusInfinity && (isRole || !one.IsForRole));
        var isOptedIn = configuration.Spec is not { HasSymmetric: true, Symmetric: false }
            || scores.Exists(one => !one.IsForRole || one.Score > 0);
        var isDiscovered = scores.Exists(one => one.IsExclusive)
            || member.Locations.All(one => one.Location.Location.Discovery != ResourceDiscovery.Exclusive);
        return !isForbidden && isOptedIn && isDiscovered;
    }

    private IEnumerable<Located> ScoresOf(DeclaredResource member, Node node) =>
        from entry in member.Locations
        where !Bans.IsBan(entry.Location)
        let location = entry.Location.Location
        from one in location.Rules
            .Select(rule => (
                Score: ScoreOf(rule, member, node), Role: rule.Role == Role.Unspecified ? location.Role : rule.Role))
            .Append((Score: location.Node == node.Name ? location.Score : null, location.Role))
        where one.Score is not null
        select new Located(
            one.Score!.Value, one.Role == Role.Promoted && member.IsPromotable, entry.Counts,
            location.Discovery == ResourceDiscovery.Exclusive);

    /// <summary>A rule whose result may change by itself counts with the best that it can give.</summary>
    private int? ScoreOf(LocationRule rule, DeclaredResource member, Node node)
    {
        if (!ReadsDeclaredAttributes(rule, nodes) || TermsOf(rule.When).Any(term => term.Date is not null))
        {
            return rule.HasScoreAttribute ? Scores.Infinity : rule.Score >= 0 ? rule.Score : null;
        }

        return RuleEvaluator.Holds(rule.When, new RuleContext(node, member.Object, default, _ => { }))
            ? Locations.ScoreOf(rule, node)
            : null;
    }

    private sealed record Located(int Score, bool IsForRole, bool Counts, bool IsExclusive);
}
