using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>What changes as a cluster grows: not all nodes vote, and not all hear each other. Pure.</summary>
internal static class ClusterSize
{
    /// <summary>Up to so many nodes all vote.</summary>
    public const int SmallMax = 5;

    /// <summary>Most voters; three of them may fail at the same time.</summary>
    public const int VotersMax = 7;

    /// <summary>Whether there are more than five nodes.</summary>
    public static bool IsLarge(ClusterSnapshot snapshot) => Exceeds(snapshot, SmallMax);

    /// <summary>Whether a node exchanges heartbeats with some of the others only.</summary>
    public static bool HasPartialMesh(ClusterSnapshot snapshot) => Exceeds(snapshot, VotersMax);

    /// <summary>How many are to vote, of the nodes that can. Six would bear no more failures than five.</summary>
    public static int VotersOf(ClusterSnapshot snapshot, int nodes) =>
        !IsLarge(snapshot) ? nodes : nodes >= VotersMax ? VotersMax : Math.Min(nodes, SmallMax);

    private static bool Exceeds(ClusterSnapshot snapshot, int nodes) =>
        snapshot.OfKind(Object.SpecOneofCase.Node).Count() > nodes;

    /// <summary>Whether probes are so many that those which find nothing are written together.</summary>
    public static bool HasManyProbes(ClusterSnapshot snapshot) => IsLarge(snapshot) || snapshot.Objects.Count >= 100;
}
