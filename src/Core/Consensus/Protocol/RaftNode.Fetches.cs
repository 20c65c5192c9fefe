using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// Entries for members that lag behind what is in memory. The caller reads them from disk, so that a member that is
/// down costs the leader no memory, and one that comes back costs it no waiting.
/// </summary>
internal sealed partial class RaftNode
{
    private readonly List<LogFetch> _fetches = [];

    private void Fetch(Peer peer)
    {
        var from = peer.Progress.FetchingFrom = peer.Progress.SentIndex + 1;
        var through = Math.Min(_log.FirstCached - 1, _log.LastIndex);
        var terms = new TermRanges();
        var last = from;
        for (; last <= through && last - from < FetchEntriesMax; last++)
        {
            terms.Append(last, _log.TermAt(last)!.Value);
        }

        _fetches.Add(new LogFetch(peer.Id, from, last - 1, _options.AppendBytesMax, terms.TermAt));
    }

    private const int FetchEntriesMax = 4096;

    /// <summary>Takes in entries that were asked for; none when the disk no longer has them.</summary>
    public void Fetched(LogFetch fetch, IReadOnlyList<Entry> entries)
    {
        if (FindPeer(fetch.To) is not { Progress: var progress } peer || progress.FetchingFrom != fetch.From)
        {
            return;
        }

        progress.FetchingFrom = 0;
        if (!progress.TakesEntries || progress.SentIndex + 1 != fetch.From || fetch.From < _log.FirstIndex)
        {
            // No longer wanted, or compacted meanwhile.
            return;
        }

        if (entries.Count == 0)
        {
            // The disk is ahead of the log here in compacting: asking it again at once would spin.
            progress.Doubt(progress.SentIndex, askAtTick: _now + _options.HeartbeatTicks);
            return;
        }

        Invariant.Holds(
            entries.All(entry => _log.TermAt(entry.Index) == entry.Term), "what was read back is what was written");
        SendAppend(peer, new AppendRequest { Entries = { entries } });
    }
}
