namespace Microkernel.Consensus.Protocol;

/// <summary>A sliding maximum of recent delays, in ticks: silences that ended, or writes.</summary>
/// <param name="memoryTicks">How far back it looks at least; at most twice as far.</param>
internal sealed class MaxLatencyWindow(int memoryTicks)
{
    private long _since;
    private long _former;
    private long _latest;

    /// <summary>The longest lately.</summary>
    public long Longest => Math.Max(_former, _latest);

    /// <summary>Notes one.</summary>
    public void Add(long ticks, long now)
    {
        if (now - _since >= memoryTicks)
        {
            _former = now - _since < 2 * memoryTicks ? _latest : 0;
            _latest = 0;
            _since = now;
        }

        _latest = Math.Max(_latest, ticks);
    }
}
