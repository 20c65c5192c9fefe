using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Attributes;

/// <summary>The owner of an attribute: a driver may change only its own.</summary>
internal static class AttributeOwner
{
    /// <summary>The driver that alone may change an attribute; null when any may.</summary>
    /// <param name="snapshot">What is declared and known.</param>
    /// <param name="at">The attribute.</param>
    /// <param name="reportedBy">Who reported a value that the store does not have yet.</param>
    /// <param name="drivers">Those of this node.</param>
    public static string? Of(ClusterSnapshot snapshot, AttributeOfNode at, string? reportedBy, DriverRegistry drivers)
    {
        // How good it is to promote a resource, and how far it is with something, is for its own agent to say.
        if (NodeAttributes.ResourceOf(at.Name) is { } resource &&
            snapshot.Find(Object.SpecOneofCase.Resource, snapshot.Renamed.NameOf(resource)) is { } declared)
        {
            return drivers.ActiveFor(declared.Resource.Agent)?.Name;
        }

        var driver = reportedBy ?? snapshot.Attributes.GetValueOrDefault(at)?.Driver;
        // What a driver left behind that is no longer here belongs to nobody.
        return driver is { Length: > 0 } && drivers.Active(driver) is not null ? driver : null;
    }
}
