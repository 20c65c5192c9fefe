using System.Threading.Channels;

namespace Microkernel.Linux;

/// <summary>Wakes one loop; any number of sets before it wakes count as one.</summary>
/// <param name="rest">Least time between two wakes, for a loop that goes through everything however little
/// changed.</param>
public sealed class Signal(TimeSpan rest = default)
{
    private readonly Channel<bool> _set =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private long? _wokeAt;

    /// <summary>Wakes the loop, now or when it waits next.</summary>
    public void Set() => _set.Writer.TryWrite(true);

    /// <summary>Waits until set, or at most so long.</summary>
    public async Task WaitAsync(TimeSpan atMost, TimeProvider time, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(time);
        // The end of the time is a set like any other: to cancel the wait would cost each turn of an idle loop an
        // exception.
        using (atMost == Timeout.InfiniteTimeSpan ? null : time.CreateTimer(
            static signal => ((Signal)signal!).Set(), this, atMost > TimeSpan.Zero ? atMost : TimeSpan.Zero,
            Timeout.InfiniteTimeSpan))
        {
            await _set.Reader.ReadAsync(ct);
        }

        if (rest == default)
        {
            return;
        }

        if (_wokeAt is { } last && rest - time.GetElapsedTime(last) is { Ticks: > 0 } left)
        {
            await Task.Delay(left, time, ct);
        }

        _wokeAt = time.GetTimestamp();
    }
}
