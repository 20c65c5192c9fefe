using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Breaks cycles of colocations, such as "a with b" and "b with a", as Pacemaker does. The one that closes the cycle is
/// left out; where all must be together the others imply it.
/// </summary>
internal static class CibCycles
{
    public static void LeaveOut(List<ObjectDraft> colocations, CibScope cib)
    {
        var groups = cib.Context.Drafts.Where(d => d.Object.Group is not null)
            .SelectMany(d => d.Object.Group.Members.Select(m => (Member: m, Group: d.Object.Name())))
            .ToDictionary(m => m.Member, m => m.Group, StringComparer.Ordinal);
        string PlaceOf(string name) => groups.GetValueOrDefault(name, name);

        var edges = new Dictionary<string, List<(string To, ObjectDraft Why)>>(StringComparer.Ordinal);
        foreach (var draft in colocations)
        {
            foreach (var (resource, with) in ConstraintPairs.Of(draft.Object.Colocation))
            {
                edges.TryAdd(PlaceOf(resource), []);
                edges[PlaceOf(resource)].Add((PlaceOf(with), draft));
            }
        }

        foreach (var draft in Closing(edges))
        {
            cib.Context.Remove(draft);
            var isMust = colocations.TrueForAll(d => Math.Abs(d.Object.Colocation.Score) >= Scores.Infinity);
            cib.Context.Say(
                isMust ? Mapped : ChangedMeaning, draft.Source, draft.Source.Title,
                "left out: other colocations say the same in the opposite direction, and a cycle cannot be placed");
        }
    }

    // Those that lead back to where a walk through all of them came from.
    private static HashSet<ObjectDraft> Closing(Dictionary<string, List<(string To, ObjectDraft Why)>> edges)
    {
        var closing = new HashSet<ObjectDraft>();
        var (done, onPath) = (new HashSet<string>(StringComparer.Ordinal), new HashSet<string>(StringComparer.Ordinal));
        foreach (var start in edges.Keys.Where(k => !done.Contains(k)))
        {
            var path = new Stack<(string Place, int Next)>([(start, 0)]);
            onPath.Add(start);
            while (path.TryPop(out var at))
            {
                var next = edges.GetValueOrDefault(at.Place);
                if (next is null || at.Next == next.Count)
                {
                    done.Add(at.Place);
                    onPath.Remove(at.Place);
                    continue;
                }

                path.Push((at.Place, at.Next + 1));
                var (to, why) = next[at.Next];
                if (to == at.Place || closing.Contains(why) || done.Contains(to))
                {
                    continue;
                }

                if (!onPath.Add(to))
                {
                    closing.Add(why);
                }
                else
                {
                    path.Push((to, 0));
                }
            }
        }

        return closing;
    }
}
