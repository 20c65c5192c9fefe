using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>The best placement for a state of the cluster, with the moves that operators asked for.</summary>
internal sealed class TargetPlacement
{
    public TargetPlacement(ClusterState state)
    {
        State = state;
        Search = new SearchState(state);
        Model = new PlacementModel(state, new Optimizer(Search));
        Bans = new BanExplainer(this);
        Model.Solve();
        Moves = new Moves(this);
        foreach (var request in state.Input.Moves.OrderBy(
            request => $"{request.Resource} {request.To} {request.AwayFrom}", StringComparer.Ordinal))
        {
            Moves.Consider(request);
        }

        foreach (var instance in state.Instances)
        {
            AssertValid(instance);
        }
    }

    public ClusterState State { get; }

    public SearchState Search { get; }

    public PlacementModel Model { get; }

    public BanExplainer Bans { get; }

    public Moves Moves { get; }

    /// <summary>Returns where an instance shall run, or be promoted.</summary>
    public NodeSet NodesOf(Instance instance, bool isRole) =>
        isRole && !instance.Declared.IsPromotable ? NodeSet.None : Model.ChoiceSetOf(instance, isRole).Placed;

    private void AssertValid(Instance instance)
    {
        var nodes = NodesOf(instance, false);
        var chosen = nodes - instance.Pinned;
        var promoted = NodesOf(instance, true) - instance.PinnedPromoted;
        var copiesMax = instance.Resource.IsAnonymous ? instance.Resource.Max : 1;
        Invariant.Holds((instance.Pinned - nodes).IsEmpty, "a pinned copy stays where it is");
        Invariant.Holds((chosen - State.Usable).IsEmpty, "resources are placed only on usable nodes");
        Invariant.Holds(chosen.IsEmpty || nodes.Count <= copiesMax, "only pinned copies exceed the maximum");
        Invariant.Holds((promoted - nodes).IsEmpty, "only a running copy is promoted");
        Invariant.Holds(promoted.Count <= instance.Resource.PromotedMax, "no more copies are promoted than allowed");
    }
}
