namespace Microkernel.Kernel.Throttling;

/// <summary>How soon an agent's action has to begin on a busy node.</summary>
internal enum ActionUrgency
{
    /// <summary>
    /// What ends or hands over a service: a stop, a demotion, a promotion. Never waits behind the rest.
    /// </summary>
    AtOnce,

    /// <summary>What makes something active.</summary>
    Soon,

    /// <summary>A recurring monitor.</summary>
    Recurring,

    /// <summary>A probe of a resource that is most likely not there.</summary>
    Probe,
}
