using Microkernel.Kernel.State;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Attributes;

/// <summary>What drivers and sidecars have found against a resource taking over on a node (ADR 0063). Pure.</summary>
internal static class TakeoverObstacles
{
    /// <summary>By this code a driver says that clients cannot reach a resource there, so it should leave.</summary>
    public const string NoLink = "MK-NO-LINK";

    /// <summary>Those that concern the present definitions, by node. A driver withdraws its own.</summary>
    public static ILookup<string, TakeoverObstacle> Of(ClusterSnapshot snapshot) =>
        snapshot.Obstacles.Values.SelectMany(found => found.Obstacles)
            .Select(obstacle => Current(snapshot, obstacle)).OfType<TakeoverObstacle>()
            .Concat(NodeAttributes.Obstacles(snapshot)).ToLookup(obstacle => obstacle.Node);

    /// <summary>An obstacle by the present name of its resource; null if it concerns another definition.</summary>
    public static TakeoverObstacle? Current(ClusterSnapshot snapshot, TakeoverObstacle obstacle)
    {
        var name = snapshot.Renamed.NameOf(obstacle.Resource);
        return obstacle.Definition == DefinitionOf(snapshot, name) ? new(obstacle) { Resource = name } : null;
    }

    /// <summary>Stands for a resource's definition; null if it is not declared.</summary>
    public static ulong? DefinitionOf(ClusterSnapshot snapshot, string resource) =>
        snapshot.Find(Object.SpecOneofCase.Resource, resource) is { } declared
            ? snapshot.FingerprintOf(declared)
            : null;
}
