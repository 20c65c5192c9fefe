using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>Depth-first search through the open choices, within a number of steps.</summary>
internal sealed class DepthFirstSearch(SearchState search)
{
    /// <summary>The steps for each choice that one descent may take, even when the budget is spent.</summary>
    private const int StepsPerChoice = 40;

    private readonly List<Branch> _path = [];

    /// <summary>Gets or sets whether a search has left something untried for lack of steps.</summary>
    public bool WasCutShort { get; set; }

    /// <summary>
    /// Makes the first complete placement that it finds the best; nodes that are the best now are tried first.
    /// </summary>
    public bool FindAny(List<Choice> choices, long steps) => Run(choices, steps, null, long.MinValue);

    /// <summary>Makes ever better placements the best (branch and bound).</summary>
    /// <param name="choices">What is decided, in this order.</param>
    /// <param name="steps">How much work it may be.</param>
    /// <param name="bound">The highest value that is still possible; exact when all is decided.</param>
    /// <param name="toBeat">The value of the best placement now.</param>
    public bool FindBetter(List<Choice> choices, long steps, Func<long> bound, long toBeat) =>
        bound() > toBeat && Run(choices, steps, bound, toBeat);

    private bool Run(List<Choice> choices, long steps, Func<long>? bound, long toBeat)
    {
        var mark = search.Mark;
        var end = search.Steps + steps;
        var found = false;
        var cursor = 0;
        var deadline = long.MaxValue;
        // The choice of the last conflict is decided first, so that the search backtracks to the conflict's cause.
        Choice? stuck = null;
        _path.Clear();
        do
        {
            while (cursor < choices.Count && choices[cursor].IsFixed)
            {
                cursor++;
            }

            if (cursor < choices.Count)
            {
                var next = stuck is { IsFixed: false } ? stuck : choices[cursor];
                _path.Add(new Branch(next, next.Domain, next.IsOptional, search.Mark, cursor));
                continue;
            }

            foreach (var choice in choices)
            {
                choice.Best = choice.Node;
            }

            found = true;
            toBeat = bound?.Invoke() ?? toBeat;
            if (bound is null)
            {
                break;
            }
        }
        while (Advance());
        search.Undo(mark);
        return found;

        // Takes the next untried branch, backtracking as far as necessary. Returns false if there is none.
        bool Advance()
        {
            while (_path.Count > 0)
            {
                var branch = _path[^1];
                search.Undo(branch.Mark);
                var isOver = (branch.Nodes.IsEmpty && !branch.IsOptional) || bound?.Invoke() <= toBeat;
                if (isOver || (_path.Count > 1 && branch.IsTried && search.Steps > deadline))
                {
                    WasCutShort |= !isOver;
                    _path.RemoveAt(_path.Count - 1);
                    continue;
                }

                // Each branch of the first choice gets a share of the budget, so that a hopeless one cannot use it all.
                if (_path.Count == 1)
                {
                    deadline = search.Steps + Math.Max(
                        StepsPerChoice * choices.Count, (end - search.Steps) / Math.Max(1, branch.Nodes.Count));
                }

                var choice = branch.Choice;
                var node = bound is null && branch.Nodes.Has(choice.Best)
                    ? choice.Best
                    : search.BestOf(choice, branch.Nodes);
                _path[^1] = branch with
                {
                    Nodes = branch.Nodes - NodeSet.Of(node),
                    IsOptional = branch.IsOptional && node >= 0,
                    IsTried = true,
                };
                if (!search.Narrow(choice, NodeSet.Of(node), node < 0) || !search.Propagate())
                {
                    stuck ??= choice;
                    // Failing at once costs little, and the next node may do.
                    _path[^1] = _path[^1] with { IsTried = branch.IsTried };
                }
                else if (bound is null || bound() > toBeat)
                {
                    cursor = branch.Cursor;
                    stuck = stuck == choice ? null : stuck;
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>A choice on the path, what is left to try of it, and how the search stood before it.</summary>
    private readonly record struct Branch(
        Choice Choice, NodeSet Nodes, bool IsOptional, int Mark, int Cursor, bool IsTried = false);
}
