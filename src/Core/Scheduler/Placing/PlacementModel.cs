using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Placing;

/// <summary>The cluster's state as choices, the rules between them, and the independent problems they form.</summary>
internal sealed class PlacementModel
{
    private readonly ClusterState _state;
    private readonly Optimizer _optimizer;
    private readonly CandidateNodes[] _candidates;
    private readonly CandidateNodes?[] _roleCandidates;
    private readonly ChoiceSet[] _choiceSets;
    private readonly ChoiceSet?[] _roleChoiceSets;
    private readonly PlacementProblem?[] _problems;
    private readonly PlacementGroup?[] _groups;
    private int _choices;

    public PlacementModel(ClusterState state, Optimizer optimizer)
    {
        var candidateFinder = new CandidateFinder(state);
        var count = state.Resources.Count;
        _state = state;
        _optimizer = optimizer;
        _candidates = new CandidateNodes[state.Instances.Count];
        _roleCandidates = new CandidateNodes?[state.Instances.Count];
        _choiceSets = new ChoiceSet[count];
        _roleChoiceSets = new ChoiceSet?[count];
        _problems = new PlacementProblem?[count];
        _groups = new PlacementGroup?[count];
        foreach (var instance in state.Instances)
        {
            var run = candidateFinder.ToRun(instance);
            _candidates[instance.Index] = run;
            if (instance.Declared.IsPromotable)
            {
                _roleCandidates[instance.Index] = candidateFinder.ToPromote(instance, run);
            }
        }

        foreach (var resource in state.Resources)
        {
            _choiceSets[resource.Index] = Choose(resource, false);
            if (resource.Declared.IsPromotable)
            {
                _roleChoiceSets[resource.Index] = Choose(resource, true);
            }
        }

        Separate();
        foreach (var resource in state.Resources)
        {
            if (_problems[resource.Index] is { } problem)
            {
                Tie(resource, problem);
            }
        }
    }

    /// <summary>Gets the problems, without those of lone resources.</summary>
    public List<PlacementProblem> Problems { get; } = [];

    /// <summary>Places all, in the order of the resources.</summary>
    public void Solve()
    {
        // Until a resource is placed it counts where it is, so that others see the load of each node.
        foreach (var choiceSet in _choiceSets.Concat(_roleChoiceSets.OfType<ChoiceSet>()))
        {
            foreach (var choice in choiceSet.Choices)
            {
                _optimizer.State.Place(choice, (choice.StickyOn & choice.Allowed).First);
            }
        }

        _optimizer.Refill(_choices);
        foreach (var choiceSet in _choiceSets)
        {
            if (_problems[choiceSet.Resource.Index] is not { } problem)
            {
                _optimizer.State.PlaceAlone(choiceSet.Choices[0]);
            }
            else if (problem.Groups[0].ChoiceSets[0] == choiceSet)
            {
                problem.Solve();
            }
        }
    }

    public CandidateNodes CandidatesOf(Instance instance, bool isRole) =>
        isRole ? _roleCandidates[instance.Index]! : _candidates[instance.Index];

    public ChoiceSet ChoiceSetOf(Resource resource, bool isRole) =>
        isRole ? _roleChoiceSets[resource.Index]! : _choiceSets[resource.Index];

    public ChoiceSet ChoiceSetOf(Instance instance, bool isRole)
    {
        var all = ChoiceSetOf(instance.Resource, isRole);
        return instance.Resource.IsUnique ? all.PartOf(instance) : all;
    }

    /// <summary>Returns the choices that a constraint on an instance refers to by a resource and a role.</summary>
    public ChoiceSet ChoiceSetOf(Instance? from, DeclaredResource resource, Role role)
    {
        var own = from is { Resource.IsUnique: true } && from.Declared.TopLevel == resource.TopLevel
            ? _state.TiedTo(from, resource)[0]
            : null;
        return role == Role.Unpromoted
            ? new ChoiceSet(Of(false).Root, Of(false).Choices, Of(true))
            : Of(role == Role.Promoted);

        ChoiceSet Of(bool isRole) => own is null ? ChoiceSetOf(_state[resource], isRole) : ChoiceSetOf(own, isRole);
    }

    /// <summary>Returns the choices on which the second resource of an ordering depends.</summary>
    public ChoiceSet FirstsOf(Instance? from, Ordering ordering)
    {
        var firsts = ordering.Firsts.Select(first =>
            ChoiceSetOf(from, first, ordering.FirstIsRole && first.IsPromotable ? Role.Promoted : Role.Started))
                .ToList();
        return firsts is [var one]
            ? one
            : new ChoiceSet(firsts[0].Root, [.. firsts.SelectMany(first => first.Choices)]);
    }

    /// <summary>Returns the problem of a resource; that of a lone one is made when it is first asked for.</summary>
    public PlacementProblem ProblemOf(Resource resource)
    {
        if (_problems[resource.Index] is not { } problem)
        {
            problem = new PlacementProblem(_optimizer);
            Enter(resource.Index, problem, null, resource.Index);
        }

        return problem;
    }

    public PlacementGroup GroupOf(Resource resource) =>
        _groups[resource.Index] ?? ProblemOf(resource).Groups[0];

    private static T Added<T>(List<T> list, T item)
    {
        list.Add(item);
        return item;
    }

    /// <summary>
    /// A resource or role with one copy is one choice among nodes. Any other clone has a yes-or-no choice for each
    /// node.
    /// </summary>
    private ChoiceSet Choose(Resource resource, bool isRole)
    {
        var choiceSet = new ChoiceSet(resource, isRole);
        choiceSet.Max += isRole ? resource.ToleratedPromotions() : 0;
        foreach (var instance in resource.Instances)
        {
            var candidates = CandidatesOf(instance, isRole);
            var pinned = isRole ? instance.PinnedPromoted : instance.Pinned;
            // Nothing may move to be near a copy that is about to be gone.
            var stickyOn = instance.IsEnding ? NodeSet.None
                : isRole ? instance.Promoted & instance.StickyOn : instance.StickyOn;
            foreach (var node in pinned)
            {
                Add(NodeSet.Of(node), NodeSet.Of(node), isPinned: true);
            }

            if (resource.IsAnonymous && choiceSet.Max > 1)
            {
                foreach (var node in candidates.Allowed - pinned)
                {
                    Add(NodeSet.Of(node), stickyOn & NodeSet.Of(node), isPinned: false);
                }
            }
            else if (pinned.IsEmpty && choiceSet.Max > 0 && choiceSet.NodeMax > 0)
            {
                Add(candidates.Allowed, stickyOn, isPinned: false);
            }

            void Add(NodeSet allowed, NodeSet at, bool isPinned) =>
                choiceSet.Choices.Add(new Choice(_choices++, instance, isRole, choiceSet)
                {
                    Allowed = allowed,
                    StickyOn = at,
                    NodeScores = candidates.Scores,
                    RoleStickiness = candidates.RoleStickiness,
                    IsPinned = isPinned,
                });
        }

        // An instance that is pinned on two nodes does not take the place of another.
        if (resource.IsUnique && !isRole)
        {
            choiceSet.Max = Math.Max(choiceSet.Max, choiceSet.Choices.Count);
        }

        if (choiceSet.Choices.Count > 1)
        {
            choiceSet.Count = new CountRule(choiceSet);
        }

        return choiceSet;
    }

    private void Separate()
    {
        var count = _state.Resources.Count;
        var groups = new DisjointSets(count);
        var blocks = new DisjointSets(count);
        var problems = new DisjointSets(count);
        foreach (var resource in _state.Resources)
        {
            foreach (var link in resource.Declared.Colocations)
            {
                blocks.Join(resource.Index, link.Leader.Index);
                if (link.Leader.TopLevel == link.Follower.TopLevel || (link is { IsTogether: true, Attribute: "" }
                    && ChoiceSetOf(_state[link.Leader], link.LeaderIsRole).Max == 1))
                {
                    groups.Join(resource.Index, link.Leader.Index);
                }
            }

            foreach (var ordering in resource.Declared.Orderings)
            {
                if (ordering.IsNeed)
                {
                    blocks.Join(ordering.Firsts.Select(first => first.Index).Append(resource.Index));
                }
            }
        }

        problems.Join(_state.Instances.Where(instance => instance.Needs is not null)
            .Select(instance => blocks.Find(instance.Resource.Index)));
        for (var i = 0; i < count; i++)
        {
            if (IsLone(_state.Resources[i]))
            {
                continue;
            }

            // The lowest of a set stands for it, and comes first here.
            var problem = _problems[problems.Find(blocks.Find(i))] ?? Added(Problems, new PlacementProblem(_optimizer));
            Enter(i, problem, _groups[groups.Find(i)], blocks.Find(i));
        }
    }

    /// <summary>
    /// Most resources are one choice that nothing ties to another, and take their best node without a search.
    /// </summary>
    private bool IsLone(Resource resource) => _choiceSets[resource.Index].Choices is [{ IsPinned: false, Needs: null }]
        && resource.Declared is { Clone: null, Colocations: [], Followers: [], Orderings: [], Successors: [] };

    /// <summary>Adds a resource to a placement group of a problem, or to a new group in a block.</summary>
    private void Enter(int resource, PlacementProblem problem, PlacementGroup? group, int block)
    {
        group ??= Added(problem.Groups, new PlacementGroup(block));
        _problems[resource] = problem;
        _groups[resource] = group;
        foreach (var choiceSet in (ReadOnlySpan<ChoiceSet?>)[_choiceSets[resource], _roleChoiceSets[resource]])
        {
            foreach (var choice in choiceSet is null ? [] : Added(group.ChoiceSets, choiceSet).Choices)
            {
                if (!choice.IsPinned)
                {
                    group.Choices.Add(choice);
                    problem.Choices.Add(choice);
                }
            }
        }
    }

    private void Tie(Resource resource, PlacementProblem problem)
    {
        var declared = resource.Declared;
        // Only a running copy is promoted, and a group only where all its members run.
        foreach (var instance in declared.IsPromotable ? resource.Instances : [])
        {
            foreach (var runs in new[] { instance, _state.TiedTo(instance, declared.TopLevel.Members[^1])[0] }
                .Distinct())
            {
                var role = ChoiceSetOf(instance, true);
                problem.Rules.Add(
                    new NeedRule(role, ChoiceSetOf(runs, false), NodeEquivalence.SameNode, instance.PinnedPromoted));
            }
        }

        foreach (var link in declared.Colocations)
        {
            foreach (var from in link.IsTogether || link.IsApart ? Ends() : [null])
            {
                var follower = ChoiceSetOf(from, declared, link.FollowerRole);
                Tie(link, follower, ChoiceSetOf(from, link.Leader, link.LeaderRole), problem);
            }
        }

        foreach (var ordering in declared.Orderings)
        {
            foreach (var from in ordering.IsNeed ? Ends() : [])
            {
                var then = ChoiceSetOf(from, declared, ordering.ThenIsRole ? Role.Promoted : Role.Started);
                // An asymmetrical ordering restricts only starts, so running copies are exempt.
                var exempt = ordering.IsSymmetrical ? then.Pinned : then.Choices.Select(choice => choice.Instance)
                    .Aggregate(
                        then.Pinned, (nodes, one) => nodes | (ordering.ThenIsRole ? one.SteadyPromoted : one.Steady));
                var equivalence = ordering.IsPerNode ? NodeEquivalence.SameNode : NodeEquivalence.Anywhere;
                // With influence, the first resource would move from node to node to let an instance start on each.
                var rule = new NeedRule(
                    then, FirstsOf(from, ordering), equivalence, exempt, Math.Max(1, ordering.Enough))
                {
                    IsOnlyForStarts = ordering is { IsSymmetrical: false, IsPerNode: true },
                };
                problem.Rules.Add(rule);
                if (rule.IsOnlyForStarts)
                {
                    problem.WithoutInfluence.Add(rule);
                }
            }
        }

        // Each instance of a globally unique clone has its own rule, because exemptions are not shared.
        Instance?[] Ends() => resource.IsUnique ? [.. resource.Instances] : [null];
    }

    private void Tie(Colocation link, ChoiceSet follower, ChoiceSet leader, PlacementProblem problem)
    {
        var equivalence = _state.EquivalenceOf(link);
        PlacementRule rule = link.IsTogether ? new NeedRule(follower, leader, equivalence, follower.Pinned)
            : link.IsApart ? new ApartRule(follower, leader, equivalence)
            : new Preference(follower, leader, equivalence, link);
        problem.Rules.Add(rule);
        // A running resource is not moved for another's finite score, nor displaced by one that has failed.
        if (!link.Influence || rule is Preference || (link.IsApart
            && link.Follower.TopLevel.Members.Any(
                member => _state[member].Instances.Any(instance => instance.HasFailures))))
        {
            problem.WithoutInfluence.Add(rule);
        }
    }
}
