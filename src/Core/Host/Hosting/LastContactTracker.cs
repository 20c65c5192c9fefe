using System.Collections.Concurrent;
using Microkernel.Raft.V1;

namespace Microkernel.Core.Hosting;

/// <summary>
/// Tracks when each follower last answered this leader: a node that answers is alive, whatever the heartbeat rings
/// report. Only answers count: a message that a member sends by itself does not show that it hears us.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="tick">The unit of a learner's pause.</param>
internal sealed class LastContactTracker(TimeProvider time, TimeSpan tick)
{
    private readonly ConcurrentDictionary<ulong, long> _answered = new();

    /// <summary>
    /// How long ago a member last answered, less the pause in which a learner is not asked; null when it never has.
    /// </summary>
    public TimeSpan? SinceAnswer(ulong memberId) => _answered.TryGetValue(memberId, out var at)
        ? time.GetElapsedTime(at, Math.Max(at, time.GetTimestamp()))
        : null;

    /// <summary>Takes note of a message that has arrived.</summary>
    public void Note(Message message)
    {
        if (message.HeartbeatResult is { } result)
        {
            var pause = result.PauseTicks * tick;
            _answered[message.From] = time.GetTimestamp() + (long)(pause.TotalSeconds * time.TimestampFrequency);
        }
        else if (message.AppendResult is not null)
        {
            _answered[message.From] = Math.Max(time.GetTimestamp(), _answered.GetValueOrDefault(message.From));
        }
    }
}
