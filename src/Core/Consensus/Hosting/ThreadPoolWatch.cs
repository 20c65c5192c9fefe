namespace Microkernel.Consensus.Hosting;

/// <summary>
/// Notices that the thread pool has stopped. Links do not need it, but all else in the process does: such a member must
/// fall silent, so that it neither leads nor counts as alive. Used on the loop's thread only.
/// </summary>
/// <param name="stuckTicks">How long a probe may wait; also the time between two.</param>
/// <param name="sendProbe">Lets an action pass the thread pool, and runs it where the watch is used.</param>
internal sealed class ThreadPoolWatch(int stuckTicks, Action<Action> sendProbe)
{
    private int _ticks;
    private bool _isWaiting;

    public bool IsStuck => _isWaiting && _ticks >= stuckTicks;

    public void Tick()
    {
        _ticks = Math.Min(_ticks + 1, stuckTicks);
        if (!_isWaiting && _ticks == stuckTicks)
        {
            (_ticks, _isWaiting) = (0, true);
            sendProbe(() => _isWaiting = false);
        }
    }
}
