using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of heartbeats that depend on a single network.</summary>
internal static class RingWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        var rings = set.Of(SpecOneofCase.Ring).ToList();
        if (rings.Count == 1)
        {
            yield return rings[0].Warning("it is the only ring: a single failed switch makes every node look lost");
        }

        foreach (var ring in rings)
        {
            var there = ring.Ring.Addresses.Select(a => a.Node).ToHashSet();
            foreach (var node in set.Of(SpecOneofCase.Node).Where(n => !there.Contains(n.Name())))
            {
                yield return ring.Warning($"{node.Title()} has no address on it, so it cannot be reached there");
            }
        }
    }
}
