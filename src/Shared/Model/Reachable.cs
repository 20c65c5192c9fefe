namespace Microkernel.Model;

/// <summary>Follows chains of constraints.</summary>
public static class Reachable
{
    /// <summary>Returns the names that one or more steps lead to.</summary>
    public static HashSet<string> From(string start, ILookup<string, string> steps)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal);
        var open = new Queue<string>([start]);
        while (open.TryDequeue(out var name))
        {
            foreach (var next in steps[name].Where(reached.Add))
            {
                open.Enqueue(next);
            }
        }

        return reached;
    }
}
