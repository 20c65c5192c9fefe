using Microkernel.Kernel.State;
using Microkernel.Model;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>A cluster of several nodes keeps a ring that works. Pure.</summary>
internal static class RingRule
{
    public static bool DeletesOne(ClusterSnapshot before, ClusterSnapshot after) =>
        RingsOf(before).Except(RingsOf(after)).Any();

    /// <param name="before">The store now.</param>
    /// <param name="after">The store as the change would leave it.</param>
    /// <param name="heard">The rings on which this node hears a peer.</param>
    public static Objection? Check(ClusterSnapshot before, ClusterSnapshot after, IEnumerable<string> heard)
    {
        var earlier = RingsOf(before);
        var later = RingsOf(after);
        var working = earlier.Intersect(heard).ToList() is [_, ..] known ? known : earlier;
        var losesAll = working.Count > 0 && !working.Intersect(later).Any();
        var isRenamed = after.OfKind(Kind.Ring)
            .Any(ring => working.Any(name => ring.Ring.Addresses.Equals(before.Find(Kind.Ring, name)!.Ring.Addresses)));
        return losesAll && !isRenamed && after.OfKind(Kind.Node).Skip(1).Any()
            ? new($"without {string.Join(" and ", working)}, no ring would carry heartbeats, and a lost node would be "
                + "noticed late. Declare or repair another ring first")
            : null;
    }

    private static List<string> RingsOf(ClusterSnapshot snapshot) =>
        [.. snapshot.OfKind(Kind.Ring).Select(ring => ring.Name())];
}
