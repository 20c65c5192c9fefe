using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.Json;
using Microkernel.Driver.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>What this core measures of its drivers.</summary>
internal sealed class DriverMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Core.Drivers");
    private readonly Histogram<double> _operations;
    private readonly Counter<long> _operationOutcomes;
    private readonly Histogram<double> _swapDuration;
    private readonly ConcurrentDictionary<(string Driver, bool Swapped), long> _swaps = new();
    private readonly ConcurrentDictionary<string, long> _restarts = new();

    public DriverMetrics(DriverRegistry registry)
    {
        // Labels: driver, agent, action.
        _operations = _meter.CreateHistogram<double>("microkernel_driver_operation_duration_seconds", "s",
            "How long operations took, as the core waited for them, by driver, agent and action.");
        // Labels: driver, agent, action, outcome.
        _operationOutcomes = _meter.CreateCounter<long>("microkernel_driver_operations_total",
            description: "Operations that ended, by driver, agent, action and outcome.");
        // 0 before the first: a counter that appears with its first failure shows no rise.
        // Labels: driver, result.
        _meter.CreateObservableCounter("microkernel_driver_swaps_total", () => Names(registry).SelectMany(Swaps),
            description: "Replacements of a driver's acting instance, by driver and result: swapped or rolled_back.");
        // Labels: driver.
        _swapDuration = _meter.CreateHistogram<double>("microkernel_driver_swap_duration_seconds", "s",
            "How long a swap took from start to end.");
        // Labels: driver.
        _meter.CreateObservableCounter("microkernel_driver_restarts_total",
            () => Names(registry).Select(name => new Measurement<long>(
                _restarts.GetValueOrDefault(name), Tag("driver", name))),
            description: "Starts of a driver that this core watches over, after one that ended.");
        // Labels: driver.
        _meter.CreateObservableGauge("microkernel_driver_active", () => Names(registry).Select(name =>
                new Measurement<int>(registry.Active(name) is null ? 0 : 1, Tag("driver", name))),
            description: "1 while an instance of a driver is attached and acts.");
        // Labels: driver.
        _meter.CreateObservableGauge("microkernel_driver_health", () => Healths(registry),
            description: "How well a driver's acting instance can work: 2 healthy, 1 degraded, 0 not at all or not "
                + "there.");
        // Labels: driver.
        _meter.CreateObservableGauge("microkernel_driver_queue_waiting", () => Names(registry).Select(name =>
                new Measurement<int>(registry.QueueOf(name).Waiting, Tag("driver", name))),
            description: "Operations that wait while a driver is replaced.");
        // Labels: driver.
        _meter.CreateObservableGauge("microkernel_driver_generation", () => Names(registry).Select(name =>
                new Measurement<long>((long)(registry.Active(name)?.Generation ?? 0), Tag("driver", name))),
            description: "Generation of the activation that is in force.");
    }

    /// <summary>An operation of a resource or a fence device has ended.</summary>
    public void OperationEnded(string driver, string agent, string action, string outcome, TimeSpan took)
    {
        var what = Tag("action", JsonNamingPolicy.SnakeCaseLower.ConvertName(action));
        _operations.Record(took.TotalSeconds, Tag("driver", driver), Tag("agent", agent), what);
        _operationOutcomes.Add(
            1, Tag("driver", driver), Tag("agent", agent), what,
            Tag("outcome", JsonNamingPolicy.SnakeCaseLower.ConvertName(outcome)));
    }

    /// <summary>A swap has ended.</summary>
    public void SwapEnded(string driver, bool swapped, TimeSpan took)
    {
        _swaps.AddOrUpdate((driver, swapped), 1, (_, before) => before + 1);
        _swapDuration.Record(took.TotalSeconds, Tag("driver", driver));
    }

    /// <summary>A driver that had ended was started again.</summary>
    public void Restarted(string driver) => _restarts.AddOrUpdate(driver, 1, (_, before) => before + 1);

    public void Dispose() => _meter.Dispose();

    private IEnumerable<Measurement<long>> Swaps(string driver) => [Swaps(driver, true), Swaps(driver, false)];

    private Measurement<long> Swaps(string driver, bool swapped) => new(
        _swaps.GetValueOrDefault((driver, swapped)),
        Tag("driver", driver), Tag("result", swapped ? "swapped" : "rolled_back"));

    private static IEnumerable<Measurement<int>> Healths(DriverRegistry registry) => Names(registry).Select(name =>
        new Measurement<int>(registry.Active(name)?.Known.Health.State switch
        {
            Health.Types.State.Healthy => 2,
            Health.Types.State.Degraded => 1,
            _ => 0,
        }, Tag("driver", name)));

    private static IEnumerable<string> Names(DriverRegistry registry) =>
        registry.Drivers.Where(driver => driver.State != DriverState.Refused).Select(driver => driver.Name).Distinct();

    private static KeyValuePair<string, object?> Tag(string name, string value) => new(name, value);
}
