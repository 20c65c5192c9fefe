namespace Microkernel.Drivers.Drbd.Verification;

/// <summary>What a comparison has left known about this node's copy. The names are stored on disk.</summary>
/// <remarks>DRBD reports that blocks differ, but not which copy is right.</remarks>
internal enum Finding
{
    /// <summary>No difference is known.</summary>
    None,

    /// <summary>The copies differ, and this is the one that applications were reading.</summary>
    Trusted,

    /// <summary>The copies differ, and this one was not in use.</summary>
    Suspect,

    /// <summary>A suspect copy took over, so applications may have read wrong data.</summary>
    Promoted,
}
