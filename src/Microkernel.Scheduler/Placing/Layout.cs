namespace Microkernel.Scheduling.Internal;

/// <summary>What shall be: the best placement for a status, with the moves that operators asked for.</summary>
internal sealed class Layout
{
    public Layout(Status status)
    {
        (Status, Board) = (status, new Board(status));
        var optimizer = new Optimizer(Board);
        Model = new PlacementModel(status, optimizer);
        Obstacles = new Obstacles(this);
        // Until a resource is placed it counts where it is, so that others see the load of each node.
        foreach (var party in Model.Problems.SelectMany(problem => problem.Families).SelectMany(family => family.Parties))
            foreach (var choice in party.Choices) Board.Place(choice, (choice.Home & choice.Allowed).First);
        optimizer.Refill(Model.ChoiceCount);
        foreach (var problem in Model.Problems) problem.Solve();
        Moves = new Moves(this);
        foreach (var wish in status.Input.Moves.OrderBy(wish => $"{wish.Resource} {wish.To} {wish.AwayFrom}", StringComparer.Ordinal))
            Moves.Consider(wish);
    }

    public Status Status { get; }

    public Board Board { get; }

    public PlacementModel Model { get; }

    public Obstacles Obstacles { get; }

    public Moves Moves { get; }

    /// <summary>Returns where an instance shall run, or be promoted.</summary>
    public NodeSet NodesOf(Instance instance, bool isRole) =>
        isRole && !instance.Declared.IsPromotable ? NodeSet.None : Model.PartyOf(instance, isRole).Placed;
}
