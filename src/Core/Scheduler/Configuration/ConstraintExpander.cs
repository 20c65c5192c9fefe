using Microkernel.Model;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Scheduling.Configuration;

/// <summary>
/// Expands groups and constraints, with their sets, into colocations and orderings of two resources each.
/// </summary>
/// <param name="membersOf">The resource of a name, or the members of the group.</param>
internal sealed class ConstraintExpander(Func<string, IReadOnlyList<DeclaredResource>> membersOf)
{
    private readonly List<Colocation> _colocations = [];
    private readonly List<Ordering> _orderings = [];

    public void Read(IEnumerable<TopLevelResource> topLevels, ILookup<SpecOneofCase, V1.Object> objects)
    {
        foreach (var topLevel in topLevels)
        {
            ReadGroup(topLevel);
        }

        foreach (var colocation in objects[SpecOneofCase.Colocation])
        {
            foreach (var (follower, leader) in ConstraintPairs.Of(colocation.Colocation))
            {
                ReadColocation(colocation, follower, leader);
            }
        }

        foreach (var order in objects[SpecOneofCase.Order])
        {
            ReadOrder(order.Order, $"order {order.Name()}");
        }

        // Most resources have no constraints, and keep the empty array that they share.
        var locations = objects[SpecOneofCase.Location].SelectMany(location =>
            membersOf(location.Location.Resource).Select((member, i) => (Member: member, Entry: (location, i == 0))));
        foreach (var own in locations.GroupBy(one => one.Member, one => one.Entry))
        {
            own.Key.Locations = [.. own];
        }

        foreach (var own in _colocations.GroupBy(link => link.Follower))
        {
            own.Key.Colocations = [.. own];
        }

        foreach (var own in _colocations.GroupBy(link => link.Leader))
        {
            own.Key.Followers = [.. own];
        }

        foreach (var own in _orderings.GroupBy(ordering => ordering.Then))
        {
            own.Key.Orderings = [.. own];
        }

        var successors = _orderings.SelectMany(
            ordering => ordering.Firsts, (ordering, first) => (First: first, Order: ordering));
        foreach (var own in successors.GroupBy(one => one.First, one => one.Order))
        {
            own.Key.Successors = [.. own];
        }
    }

    private void ReadGroup(TopLevelResource group)
    {
        for (var i = 1; i < group.Members.Length; i++)
        {
            var before = group.Members[i - 1];
            var member = group.Members[i];
            var source = $"group {group.Name}";
            // The members of a promotable group are promoted together, so even a non-critical one has influence.
            var together = new Colocation(member, before, Scores.Infinity, source)
            {
                Influence = IsCritical(member) || member.IsPromotable,
            };
            var after = new Ordering([before], ActionKind.Start, member, ActionKind.Start, OrderKind.Mandatory, source)
            {
                IsSymmetrical = true,
            };
            _colocations.Add(together);
            Add(after);
            if (!member.IsPromotable)
            {
                continue;
            }

            _colocations.Add(together with { FollowerRole = Role.Promoted, LeaderRole = Role.Promoted });
            Add(after with { FirstAction = ActionKind.Promote, ThenAction = ActionKind.Promote });
        }
    }

    private void ReadColocation(V1.Object declared, string follower, string leader)
    {
        var spec = declared.Colocation;
        var followers = Resolve(follower, leader);
        var leaders = Resolve(leader, follower);
        var followerRole = SetOf(spec.Sets, follower)?.Role ?? spec.ResourceRole;
        var leaderRole = SetOf(spec.Sets, leader)?.Role ?? spec.WithRole;
        if (followers.Count == 0 || leaders.Count == 0 || followers[0].TopLevel == leaders[0].TopLevel
            || followerRole == Role.Stopped || leaderRole == Role.Stopped)
        {
            return;
        }

        var link = new Colocation(followers[0], leaders[0], spec.Score, $"colocation {declared.Name()}")
        {
            FollowerRole = RoleOf(followers[0], followerRole),
            LeaderRole = RoleOf(leaders[0], leaderRole),
            Attribute = spec.NodeAttribute == "#uname" ? "" : spec.NodeAttribute,
            Influence = spec.HasInfluence ? spec.Influence : IsCritical(followers[0]),
        };
        // A colocation with a group needs all its members, and an anti-colocation excludes each of them. The first
        // member cannot stand for the others, because no constraint binds it if it is unmanaged or blocked.
        foreach (var one in link.IsApart || link.IsTogether ? followers : [followers[0]])
        {
            foreach (var other in link.IsApart ? leaders : [link.IsTogether ? leaders[^1] : leaders[0]])
            {
                _colocations.Add(link with { Follower = one, Leader = other });
            }
        }
    }

    private void ReadOrder(OrderSpec spec, string source)
    {
        // The members of a set of which one is enough go first together; all others each by itself.
        var pairs = ConstraintPairs.Of(spec).GroupBy(pair => (pair.Then, Of: SetOf(spec.Sets, pair.First) is { } set
            && !set.EffectiveRequireAll() && !set.Resources.Contains(pair.Then)
                ? set.Resources[0] + " or"
                : pair.First));
        foreach (var pair in pairs)
        {
            var firsts = pair.Select(p => Resolve(p.First, p.Then)).Where(members => members.Count > 0).ToList();
            var thens = Resolve(pair.Key.Then, pair.First().First);
            if (firsts.Count == 0 || thens.Count == 0)
            {
                continue;
            }

            var first = SetOf(spec.Sets, pair.First().First)?.Action ?? spec.FirstAction;
            var then = SetOf(spec.Sets, pair.Key.Then)?.Action
                ?? (spec.ThenAction == OrderAction.Unspecified ? first : spec.ThenAction);
            var ordering = new Ordering(
                [], KindOf(firsts[0][0], first), thens[0], KindOf(thens[0], then), spec.EffectiveKind(), source);
            var oneIsEnough = firsts.Count > 1 || spec is { HasRequireAll: true, RequireAll: false };
            if (!spec.EffectiveSymmetrical() || ordering.IsActivation)
            {
                Add(ordering with { IsSymmetrical = spec.EffectiveSymmetrical() }, firsts, thens, oneIsEnough);
                continue;
            }

            // Stops that are ordered both ways are an order of starts, read backwards.
            var back = ordering with
            {
                FirstAction = InverseOf(ordering.ThenAction),
                ThenAction = InverseOf(ordering.FirstAction),
            };
            foreach (var members in firsts)
            {
                Add(back with { IsSymmetrical = back.IsActivation }, [thens], members, false);
            }

            if (!back.IsActivation)
            {
                Add(ordering, firsts, thens, oneIsEnough);
            }
        }
    }

    private void Add(
        Ordering ordering, List<IReadOnlyList<DeclaredResource>> firsts, IReadOnlyList<DeclaredResource> thens,
        bool oneIsEnough)
    {
        var min = firsts[0][0].TopLevel == thens[0].TopLevel ? 0 : (int)(firsts[0][0].Clone?.Min ?? 0);
        ordering = ordering with { Enough = ordering.IsActivation ? Math.Max(min, oneIsEnough ? 1 : 0) : 0 };
        // A group runs when its last member does.
        foreach (var then in thens)
        {
            if (ordering.IsNeed)
            {
                Add(ordering with { Firsts = [.. firsts.Select(members => members[^1])], Then = then });
            }
            else
            {
                foreach (var first in firsts.SelectMany(members => members))
                {
                    Add(ordering with { Firsts = [first], Then = then });
                }
            }
        }
    }

    private void Add(Ordering ordering)
    {
        if (!ordering.Firsts.Contains(ordering.Then))
        {
            _orderings.Add(ordering);
        }
    }

    /// <summary>A member of a cloned group stands for the whole clone, except in constraints between members.</summary>
    private IReadOnlyList<DeclaredResource> Resolve(string name, string other) =>
        membersOf(name) is [{ Clone: not null } member]
            && (membersOf(other) is not [var peer, ..] || peer.TopLevel != member.TopLevel)
            ? member.TopLevel.Members : membersOf(name);

    private static ResourceSet? SetOf(IEnumerable<ResourceSet> sets, string name) =>
        sets.FirstOrDefault(set => set.Resources.Contains(name));

    private static bool IsCritical(DeclaredResource resource) => !resource.Spec.HasCritical || resource.Spec.Critical;

    private static Role RoleOf(DeclaredResource resource, Role configured) =>
        resource.IsPromotable && configured is Role.Promoted or Role.Unpromoted ? configured : Role.Started;

    private static ActionKind KindOf(DeclaredResource resource, OrderAction configured) => configured switch
    {
        OrderAction.Promote when resource.IsPromotable => ActionKind.Promote,
        OrderAction.Demote when resource.IsPromotable => ActionKind.Demote,
        OrderAction.Stop or OrderAction.Demote => ActionKind.Stop,
        _ => ActionKind.Start,
    };

    private static ActionKind InverseOf(ActionKind kind) => kind switch
    {
        ActionKind.Start => ActionKind.Stop,
        ActionKind.Stop => ActionKind.Start,
        ActionKind.Promote => ActionKind.Demote,
        _ => ActionKind.Promote,
    };
}
