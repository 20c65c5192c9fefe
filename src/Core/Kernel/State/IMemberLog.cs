using Microkernel.Consensus;

namespace Microkernel.Kernel.State;

/// <summary>Where it is recorded who belongs to the cluster.</summary>
internal interface IMemberLog
{
    /// <summary>The members; empty as long as the configuration says who they are.</summary>
    IReadOnlyList<RaftPeer> Members { get; }

    /// <summary>Revision of the backup that this node's log began with; 0 for none.</summary>
    long RestoredRevision => 0;

    /// <summary>First term after the last recovery that may have dropped changes; 0 for none.</summary>
    ulong RecoveredTerm => 0;

    /// <summary>Takes a member in or out; on the leader.</summary>
    /// <exception cref="InvalidMembershipChangeException">The change does not fit.</exception>
    /// <exception cref="RaftUnavailableException">This node does not lead; nothing was changed.</exception>
    Task ChangeAsync(MembershipChange change, CancellationToken ct);
}
