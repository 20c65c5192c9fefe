namespace Microkernel.Kernel.Arbitration;

/// <summary>What the watchdog needs to know of the arbiter's lease. It is asked on the watchdog's own thread.</summary>
internal interface ILeaseHolder
{
    TwoNodeState Standing { get; }

    /// <summary>
    /// Time since the lease was last asked for and given; null where this node does not count on one.
    /// </summary>
    TimeSpan? SinceLease { get; }
}
