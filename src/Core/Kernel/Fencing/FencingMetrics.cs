using System.Diagnostics.Metrics;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Counts what this node fenced while it led.</summary>
internal sealed class FencingMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Core.Fencing");
    private readonly Counter<long> _fencings;
    private readonly Counter<long> _shots;
    private readonly Counter<long> _nearMisses;

    public FencingMetrics()
    {
        // Labels: result.
        _fencings = _meter.CreateCounter<long>("microkernel_fencings_total",
            description: "Nodes fenced while this node led, by result: verified_off, withdrawn or failed.");
        // Labels: device, action, result.
        _shots = _meter.CreateCounter<long>("microkernel_fence_device_uses_total",
            description: "Uses of fence devices while this node led, by device, action and result: succeeded or failed.");
        _nearMisses = _meter.CreateCounter<long>("microkernel_near_misses_total",
            description: "Silent nodes that this node waited for, and that answered within their grace period.");
        // A counter that appears with its first failure shows no rise.
        _nearMisses.Add(0);
        _fencings.Add(0, Result("verified_off"));
        _fencings.Add(0, Result("failed"));
    }

    /// <summary>A fencing has ended.</summary>
    public void Ended(FencingRecord fencing)
    {
        _fencings.Add(1, Result(fencing.VerifiedOff ? "verified_off" : fencing.Withdrawn ? "withdrawn" : "failed"));
        foreach (var shot in fencing.Shots)
        {
            _shots.Add(1, new("device", shot.Device), new("action", shot.Action),
                Result(shot.Succeeded ? "succeeded" : "failed"));
        }
    }

    public void NearMiss() => _nearMisses.Add(1);

    public void Dispose() => _meter.Dispose();

    private static KeyValuePair<string, object?> Result(string result) => new("result", result);
}
