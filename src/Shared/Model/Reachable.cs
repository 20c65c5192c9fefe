namespace Microkernel.Model;

/// <summary>Follows chains of constraints.</summary>
public static class Reachable
{
    /// <summary>Returns the names that one or more steps lead to.</summary>
    public static HashSet<string> From(string start, ILookup<string, string> steps) =>
        From(steps[start], name => steps[name]);

    /// <summary>Returns some names, and those that steps lead to.</summary>
    public static HashSet<string> From(IEnumerable<string> starts, Func<string, IEnumerable<string>> steps)
    {
        var reached = starts.ToHashSet();
        var open = new Queue<string>(reached);
        while (open.TryDequeue(out var name))
        {
            foreach (var next in steps(name).Where(reached.Add))
            {
                open.Enqueue(next);
            }
        }

        return reached;
    }
}
