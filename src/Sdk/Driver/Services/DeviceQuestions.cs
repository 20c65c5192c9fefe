using System.Collections.Concurrent;

namespace Microkernel.Driver;

/// <summary>Ends the questions that keep a device from fencing, since it does one thing at a time.</summary>
internal sealed class DeviceQuestions(TimeProvider time)
{
    /// <summary>An agent that is killed leaves its session open, so one that makes progress may finish.</summary>
    private static readonly TimeSpan Respite = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, CancellationTokenSource> _ends = [];

    /// <summary>Returns what ends a question that is asked now.</summary>
    public CancellationToken EndOf(string device) =>
        _ends.GetOrAdd(device, _ => new CancellationTokenSource(Timeout.InfiniteTimeSpan, time)).Token;

    /// <summary>Limits the time of all questions that are running or waiting.</summary>
    public void Hurry(string device)
    {
        if (_ends.TryRemove(device, out var end))
        {
            end.CancelAfter(Respite);
        }
    }
}
