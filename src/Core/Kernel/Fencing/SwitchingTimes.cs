using Microkernel.Kernel.State;
using PeerState = Microkernel.Driver.V1.PeerState;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Measures how long a level takes to switch off a node that is on. That can span two fencings: a leader that fences
/// the other of two loses its quorum with it, and then finds it already off.
/// </summary>
internal sealed class SwitchingTimes(PeerTable peers, TimeProvider time)
{
    private readonly Dictionary<string, (long SentAt, TimeSpan Limit)> _running = [];
    private readonly Dictionary<string, TimeSpan?> _seenOffAfter = [];

    /// <summary>A request is sent, which has an answer within a limit.</summary>
    public void Begin(string node, bool isReportedOn, TimeSpan limit)
    {
        if (Elapsed(node) is null && (isReportedOn || peers.Find(node)?.Change.State == PeerState.Heard))
        {
            _running[node] = (time.GetTimestamp(), limit);
        }
    }

    /// <summary>The level says "off". The request that is repeated for the proof does not count.</summary>
    public void SeeOff(string node) => _seenOffAfter[node] = Elapsed(node);

    /// <summary>Returns the time since the first request; null if the node was not known to be on then.</summary>
    public TimeSpan? End(string node)
    {
        var elapsed = _seenOffAfter.Remove(node, out var seen) ? seen : Elapsed(node);
        _running.Remove(node);
        return elapsed;
    }

    private TimeSpan? Elapsed(string node) =>
        _running.TryGetValue(node, out var request) && time.GetElapsedTime(request.SentAt) < request.Limit
            ? time.GetElapsedTime(request.SentAt)
            : null;
}
