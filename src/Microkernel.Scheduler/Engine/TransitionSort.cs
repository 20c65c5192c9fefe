namespace Microkernel.Scheduling.Engine;

/// <summary>Puts steps into an order in which each comes after all that it waits for.</summary>
internal static class TransitionSort
{
    /// <summary>
    /// Sorts; where steps wait for each other in a circle, the circle is cut where that costs least, and never between a
    /// stop and the start of the same resource.
    /// </summary>
    public static List<TransitionStep> Sort(List<TransitionStep> steps)
    {
        var sorted = new List<TransitionStep>(steps.Count);
        var path = new List<(TransitionStep Step, int Next)>();
        foreach (var root in steps)
        {
            if (root.IsReached)
            {
                continue;
            }

            root.IsReached = true;
            path.Add((root, 0));
            while (path.Count > 0)
            {
                var (step, next) = path[^1];
                if (next == step.After.Count)
                {
                    path.RemoveAt(path.Count - 1);
                    step.Number = sorted.Count + 1;
                    sorted.Add(step);
                    continue;
                }

                path[^1] = (step, next + 1);
                var before = step.After[next];
                if (!before.IsReached)
                {
                    before.IsReached = true;
                    path.Add((before, 0));
                }
                else if (before.Number == 0)
                {
                    Cut(path, before);
                }
            }
        }

        return sorted;
    }

    // The circle is the end of the path, from the step that the last one waits for.
    private static void Cut(List<(TransitionStep Step, int Next)> path, TransitionStep first)
    {
        var weakest = path.Count - 1;
        for (var i = path.Count - 2; i >= 0 && path[i + 1].Step != first; i--)
        {
            weakest = Weight(path[i]) < Weight(path[weakest]) ? i : weakest;
        }

        foreach (var (step, _) in path.Skip(weakest + 1))
        {
            step.IsReached = false;
        }

        path.RemoveRange(weakest + 1, path.Count - weakest - 1);
        var (holder, next) = path[weakest];
        holder.After.RemoveAt(next - 1);
        path[weakest] = (holder, next - 1);
    }

    // What it costs to give up the last wait that a step was looked at for.
    private static int Weight((TransitionStep Step, int Next) place)
    {
        var (step, before) = (place.Step, place.Step.After[place.Next - 1]);
        if (step.Action is not { } then || before.Action is not { Task: not Tasks.Fence } first
            || (first.Resource == then.Resource && first.Resource is not null))
        {
            return 2;
        }

        // One that migrates live keeps running, so that others can follow later.
        return then.Task is Tasks.MigrateTo or Tasks.MigrateFrom ? 0 : 1;
    }
}
