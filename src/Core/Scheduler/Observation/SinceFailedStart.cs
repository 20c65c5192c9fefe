namespace Microkernel.Scheduling.Observation;

/// <summary>What has happened since the start of a resource failed on a node.</summary>
public enum SinceFailedStart
{
    /// <summary>The node has rebooted, which cleared the failure, but the resource has not run anywhere.</summary>
    Rebooted,

    /// <summary>It has run on another node, so its definition works.</summary>
    RanElsewhere,

    /// <summary>It has run on this node, so the cause is gone.</summary>
    RanHere,
}
