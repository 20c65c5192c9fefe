namespace Microkernel.Kernel.Resources;

/// <summary>Where an instance is in its life on a node. <see cref="InstanceState"/> has the transitions.</summary>
internal enum InstancePhase
{
    /// <summary>It may be active. The leader has it probed.</summary>
    Unknown,

    /// <summary>An action has begun and not ended.</summary>
    Changing,

    /// <summary>It may arrive by a live migration at any moment.</summary>
    Arriving,

    /// <summary>It has migrated away. What is left here waits for a stop.</summary>
    Departed,

    Stopped,

    Running,

    /// <summary>It may be active, and is stopped before anything else.</summary>
    Failed,

    /// <summary>It may be active, and only a fencing or a cleanup ends that.</summary>
    StopFailed,
}
