namespace Microkernel.Kernel.Fencing;

/// <summary>How a device has answered since the other node was lost.</summary>
internal enum DeviceReach
{
    Unclear,

    /// <summary>It has said "on" within the grace period, so the switch in between has not restarted.</summary>
    Steady,

    /// <summary>It was out of reach too, and the other node's port may be about to return.</summary>
    Regained,
}

/// <summary>What one of two nodes has found just before it would send a request.</summary>
/// <param name="Sign">What it has heard of the other.</param>
/// <param name="Reach">How the other's device has answered.</param>
/// <param name="Elapsed">The time since the first turn began.</param>
/// <param name="Missed">How much of that time had passed before this node could act.</param>
internal readonly record struct Look(RivalSign Sign, DeviceReach Reach, TimeSpan Elapsed, TimeSpan Missed);

/// <summary>When one of two nodes may send a request.</summary>
/// <param name="Wait">How long it is until then.</param>
/// <param name="UntilAgentsEnd">How long it is until its agents are ended; null if the other node cannot act.</param>
internal readonly record struct Turn(TimeSpan Wait, TimeSpan? UntilAgentsEnd);
