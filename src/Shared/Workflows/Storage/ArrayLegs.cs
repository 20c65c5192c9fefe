namespace Microkernel.Workflows;

/// <summary>Reads the declaration of an md array.</summary>
public static class ArrayLegs
{
    /// <summary>Returns the nodes that have a leg, sorted.</summary>
    public static IReadOnlyList<string> NodesOf(V1.Object array) =>
    [
        .. array.Resource.Parameters.Keys
            .Where(key => key.Split('.') is ["on", _, .., "leg"])
            .Select(key => key["on.".Length..^".leg".Length]).Order(StringComparer.Ordinal),
    ];
}
