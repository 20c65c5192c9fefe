using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus;

/// <summary>
/// Reports that this member once acknowledged entries that its log no longer has: its directory is an old copy of
/// itself, or its disk lost what it had confirmed. It must not vote any more.
/// </summary>
public sealed class LostEntriesException : RaftInvariantException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="acknowledged">Index up to which it acknowledged entries to the leader.</param>
    /// <param name="last">Index of the last one that it has.</param>
    public LostEntriesException(ulong acknowledged, ulong last)
        : base(
            $"this member acknowledged entries up to {acknowledged}, and its log ends at {last}: this is another data "
                + "directory than before, an old copy of it, or its disk lost what it had confirmed; remove it from the cluster, and let the node join "
                + "as a new member with a new id.")
    {
    }
}
