using Microkernel.Consensus;
using Microkernel.Core.State;

namespace Microkernel.Core.Hosting;

/// <summary>The members as the embedded Raft's log has them.</summary>
internal sealed class RaftMemberLog(IRaftMember raft) : IMemberLog
{
    public IReadOnlyList<RaftPeer> Members => raft.Status.Members;

    public Task ChangeAsync(MembershipChange change, CancellationToken ct) => raft.ChangeMembershipAsync(change, ct);
}
