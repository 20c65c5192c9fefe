namespace Microkernel.Kernel.State;

/// <summary>Names of what runs: a resource's own, or "NAME:2" for one instance of a globally unique clone.</summary>
internal static class InstanceNames
{
    /// <summary>Name of the declared resource that an instance is of.</summary>
    public static string ResourceOf(string instance)
    {
        var colon = instance.IndexOf(':', StringComparison.Ordinal);
        return colon < 0 ? instance : instance[..colon];
    }

    /// <summary>Number of an instance of a globally unique clone; null for any other.</summary>
    public static string? NumberOf(string instance)
    {
        var colon = instance.IndexOf(':', StringComparison.Ordinal);
        return colon < 0 ? null : instance[(colon + 1)..];
    }
}
