using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>What the other host of a pool had reported when the last operation began.</summary>
internal sealed class PeerCopy(IEnumerable<NodeFacts> nodes, string peer)
{
    public static PeerCopy Of(DrbdResource resource) =>
        new(resource.Nodes, resource.Spec.PeersOf(resource.Node).Single().Node);

    /// <summary>The attribute of a driver that erases new space, and waits for a volume's first content.</summary>
    public static AttributeChange Erases(string pool) => new() { Name = $"erases:{pool}", Value = "true" };

    public bool IsErasing(string pool) => Reported(Erases(pool).Name) is not null;

    public void RequireErasing(string pool)
    {
        if (!IsErasing(pool))
        {
            throw new ResourceActionException($"it is filled once {peer} has a DRBD driver newer than 0.2.0");
        }
    }

    /// <summary>Returns the size of the volume's device; null where it does not run.</summary>
    public long? DeviceMiB(string volume) =>
        long.TryParse(Reported($"volume:{volume}")?.Split(' ')[0], out var size) && size > 0 ? size : null;

    private string? Reported(string attribute) =>
        nodes.FirstOrDefault(node => node.Name == peer)?.Attributes.GetValueOrDefault(attribute);
}
