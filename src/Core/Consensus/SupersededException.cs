using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus;

/// <summary>
/// Reports that an operator had another member continue without entries that this one has committed. The member stops;
/// its next start sets its log aside and takes the other's.
/// </summary>
public sealed class SupersededException : RaftInvariantException
{
    internal SupersededException(ulong survivorId, ulong entries, HardState restart)
        : base($"member {survivorId} was recovered without this member, whose history is dropped.") =>
        (SurvivorId, Entries, Restart) = (survivorId, entries, restart);

    /// <summary>The member that continued.</summary>
    public ulong SurvivorId { get; }

    /// <summary>How many entries this member had behind the last one of the survivor.</summary>
    public ulong Entries { get; }

    /// <summary>The folder of the data directory in which the dropped log and snapshot are kept.</summary>
    public string Folder => Storage.DroppedHistory.FolderOf(Restart);

    /// <summary>All that the member knows when it starts again.</summary>
    internal HardState Restart { get; }
}
