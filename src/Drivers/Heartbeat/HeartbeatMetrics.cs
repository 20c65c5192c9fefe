using System.Diagnostics.Metrics;
using System.Text.Json;
using Microkernel.Drivers.Heartbeat.Wire;

namespace Microkernel.Drivers.Heartbeat;

/// <summary>Instruments of the heartbeat driver. What it hears of peers the core tells, as it acts on it.</summary>
internal sealed class HeartbeatMetrics : IDisposable
{
    /// <summary>Name of the meter.</summary>
    public const string MeterName = "Microkernel.Drivers.Heartbeat";

    private static readonly KeyValuePair<string, object?>[] Reasons =
    [
        .. Enum.GetValues<DropReason>().Select(reason =>
            new KeyValuePair<string, object?>("reason",
                JsonNamingPolicy.SnakeCaseLower.ConvertName(reason.ToString()))),
    ];

    private readonly Meter _meter = new(MeterName);
    private readonly Counter<long> _sendFailures;
    private readonly Counter<long> _dropped;
    private readonly Histogram<double> _lateness;

    // Written by the engine's thread alone, and read at a scrape.
    private long _sent, _sentBytes, _received, _receivedBytes;

    /// <summary>Creates the instruments.</summary>
    public HeartbeatMetrics()
    {
        _meter.CreateObservableCounter(
            "microkernel_heartbeat_datagrams_sent_total", () => _sent, null, "Datagrams sent.");
        _meter.CreateObservableCounter(
            "microkernel_heartbeat_sent_bytes_total", () => _sentBytes, "By", "UDP payload sent.");
        _sendFailures = _meter.CreateCounter<long>(
            "microkernel_heartbeat_send_failures_total", null, "Datagrams that the system refused to send.");
        _meter.CreateObservableCounter(
            "microkernel_heartbeat_datagrams_received_total", () => _received, null, "Datagrams received.");
        _meter.CreateObservableCounter(
            "microkernel_heartbeat_received_bytes_total", () => _receivedBytes, "By", "UDP payload received.");
        // Labels: reason.
        _dropped = _meter.CreateCounter<long>(
            "microkernel_heartbeat_datagrams_dropped_total", null, "Datagrams received and dropped, by reason.");
        _lateness = _meter.CreateHistogram<double>(
            "microkernel_heartbeat_wakeup_lateness_seconds", "s", "How late the engine's thread woke up.");
        // A counter that appears with its first failure shows no rise.
        _sendFailures.Add(0);
        foreach (var reason in Reasons)
        {
            _dropped.Add(0, reason);
        }
    }

    /// <summary>Counts a datagram sent.</summary>
    public void Sent(int bytes)
    {
        _sent++;
        _sentBytes += bytes;
    }

    /// <summary>Counts a datagram that could not be sent.</summary>
    public void SendFailed() => _sendFailures.Add(1);

    /// <summary>Counts a datagram received.</summary>
    public void Received(int bytes)
    {
        _received++;
        _receivedBytes += bytes;
    }

    /// <summary>Counts a datagram dropped.</summary>
    public void Dropped(DropReason reason) => _dropped.Add(1, Reasons[(int)reason]);

    /// <summary>Records a wake-up.</summary>
    public void Woke(TimeSpan late) => _lateness.Record(late.TotalSeconds);

    /// <inheritdoc/>
    public void Dispose() => _meter.Dispose();
}
