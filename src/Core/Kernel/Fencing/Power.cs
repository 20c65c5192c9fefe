namespace Microkernel.Kernel.Fencing;

/// <summary>What a fence device says of a node. Of several devices in one level, the lowest value counts.</summary>
internal enum Power
{
    /// <summary>It did not answer.</summary>
    Unknown,

    On,

    Off,

    /// <summary>It cannot be asked.</summary>
    HasNoStatus,
}
