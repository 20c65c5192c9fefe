namespace Microkernel.Kernel.Claiming;

/// <summary>How a claim came about.</summary>
internal enum ClaimState
{
    /// <summary>The instance is known to be stopped.</summary>
    None,

    /// <summary>Nothing was started or found, but a probe is due.</summary>
    Unprobed,

    /// <summary>It was started or found running, or its start or arrival has begun.</summary>
    Started,

    /// <summary>An action or a monitor has failed, and may have left processes that no probe sees.</summary>
    Failed,

    /// <summary>Nobody has seen it run, but a probe could not tell that it does not.</summary>
    Unconfirmed,

    /// <summary>It is unconfirmed, and a stop with the same definition was of no use either.</summary>
    Unbound,

    /// <summary>It is unbound because its agent refuses the definition, or is incomplete. No fencing helps.</summary>
    Refused,

    /// <summary>It was seen stopped outside of management, where a person may be in the middle of a restart.</summary>
    Reserved,

    /// <summary>A test of its agent may have started it.</summary>
    Tested,
}

/// <summary>What makes a node change its record of an instance.</summary>
internal enum ClaimEvent
{
    /// <summary>Anything that releases no claim, such as a monitor, a cleanup or the restart of a core.</summary>
    Other,

    /// <summary>A stop has finished.</summary>
    Stopped,

    /// <summary>A probe has found nothing, while the cluster manages the instance.</summary>
    NotFound,

    /// <summary>A probe has found nothing, while the cluster does not manage the instance.</summary>
    NotFoundUnmanaged,

    /// <summary>An action was recorded, but its agent was never called.</summary>
    NeverBegan,

    /// <summary>An operator has confirmed that the instance is stopped.</summary>
    Confirmed,

    /// <summary>The resource was deleted.</summary>
    Deleted,

    /// <summary>The host has put its own copy of the claim into a restored store.</summary>
    Reclaimed,
}
