namespace Microkernel.Kernel.Arbitration;

/// <summary>The state of a node without quorum in a two-node cluster.</summary>
internal enum TwoNodeState
{
    /// <summary>Nothing: it is not one of two that vote.</summary>
    None,

    /// <summary>
    /// No arbiter is in use: the other continues only after a device or an operator has said that this node is off.
    /// </summary>
    Unarbitrated,

    /// <summary>The other may hold the lease, and continues once this node's watchdog must have fired.</summary>
    NeedsLease,

    /// <summary>It holds the lease, so the other does not continue.</summary>
    HoldsLease,
}
