namespace Microkernel.Consensus;

/// <summary>
/// Says that one of two voters was in a quorum. Until its host is next off, the other cannot have taken over.
/// </summary>
/// <param name="StorageId">Its data directory then. A restored one has met nobody.</param>
/// <param name="Index">An index that it knew to be committed.</param>
public sealed record Meeting(ulong StorageId, ulong Index)
{
    /// <summary>Returns what a member may remember of a status; null for nothing.</summary>
    public static Meeting? Of(RaftStatus status) => status is { MayTakeOver: true, Voters.Count: 2 }
        && status.Members.FirstOrDefault(member => member.Id == status.Id) is { } self
            ? new Meeting(self.StorageId, status.CommitIndex)
            : null;
}
