using System.Diagnostics.Metrics;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Runtime;

/// <summary>Exports how the controllers run.</summary>
internal sealed class RuntimeMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Core.Runtime");

    public RuntimeMetrics(ControllerRuntime runtime, KernelContext context, InternalErrors errors)
    {
        // Labels: controller.
        _meter.CreateObservableCounter("microkernel_controller_passes_total",
            () => runtime.Passes.Select(pair => new Measurement<long>(pair.Value, Tag("controller", pair.Key))),
            description: "Passes that the controllers of this core have begun, by controller.");
        _meter.CreateObservableCounter("microkernel_internal_errors_total",
            () => errors.Count,
            description: "Unexpected exceptions that this core has survived. Its log has the details.");
        _meter.CreateObservableGauge("microkernel_kernel_longest_turn_seconds",
            () => context.LongestTurn.TotalSeconds,
            description: "The longest time for which one controller recently kept all others waiting.");
    }

    public void Dispose() => _meter.Dispose();

    private static KeyValuePair<string, object?> Tag(string name, string value) => new(name, value);
}
