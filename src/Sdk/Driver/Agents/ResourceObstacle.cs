using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// Why a resource cannot be started or promoted on this node. Planned work that needs it here is refused, and a
/// recovery prefers another node. A state that passes by itself, such as a resync, is no obstacle.
/// </summary>
/// <param name="Code">As <c>MK-DRBD-DISKLESS</c>; no blanks.</param>
/// <param name="Reason">What follows "n2 cannot take it over:", without a full stop.</param>
public sealed record ResourceObstacle(string Code, string Reason)
{
    /// <summary>Returns the attribute that reports a resource's obstacle, or withdraws it.</summary>
    /// <param name="resource">Name of the resource.</param>
    /// <param name="obstacle">Null when there is none.</param>
    public static AttributeChange Attribute(string resource, ResourceObstacle? obstacle) => new()
    {
        Name = $"obstacle:{resource}",
        Value = obstacle is null ? "" : $"{obstacle.Code} {obstacle.Reason}",
    };
}
