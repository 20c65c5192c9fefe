using Microkernel.Consensus;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Hosting;

/// <summary>The members as the embedded Raft's log has them.</summary>
internal sealed class RaftMemberLog(IRaftMember raft, long restoredRevision) : IMemberLog
{
    public IReadOnlyList<RaftPeer> Members => raft.Status.Members;

    public long RestoredRevision => restoredRevision;

    public ulong RecoveredTerm => raft.Status.RecoveredTerm;

    public Task ChangeAsync(MembershipChange change, CancellationToken ct) => raft.ChangeMembershipAsync(change, ct);
}
