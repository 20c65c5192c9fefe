using System.Diagnostics.Metrics;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>What the driver measures of arrays, as of their last look.</summary>
internal static class MdMetrics
{
    private static readonly Meter Meter = new("Microkernel.Drivers.Md");

    public static void Observe(ArrayAgent agent)
    {
        // Labels: resource, leg, state.
        Gauge("microkernel_md_leg_state",
            "1 for the state that the leg of a node is in: current, rebuilding or missing.",
            (record, state) => record.Legs.Select((leg, slot) =>
                (1L, new[] { ("leg", leg.Node), ("state", Word(state, slot)) })));
        // Labels: resource.
        Gauge("microkernel_md_legs_missing", "Legs that are not current; 0 while the array is whole.",
            (record, state) => [(record.Legs.Count - state.Working.Count(), [])]);
        // Labels: resource.
        Gauge("microkernel_md_leg_size_bytes", "What the array uses of each leg.",
            (record, _) => [((long)record.LegSectors * 512, [])]);
        // Labels: resource.
        Gauge("microkernel_md_resync_remaining_bytes", "What a resync has yet to pass of each leg; 0 without one.",
            (_, state) => [(state.Progress?.RemainingBytes ?? 0, [])]);

        void Gauge(
            string name, string help,
            Func<ArrayRecord, ArrayState, IEnumerable<(long Value, (string Name, string Value)[] Labels)>> measure) =>
            Meter.CreateObservableGauge(
                name,
                () => from array in agent.Arrays
                      from one in array is { Record: { } record, State: { } state } ? measure(record, state) : []
                      let labels = one.Labels.Prepend((Name: "resource", Value: array.Resource))
                      select new Measurement<long>(
                          one.Value, labels.Select(label => KeyValuePair.Create(label.Name, (object?)label.Value))),
                description: help);
    }

    private static string Word(ArrayState state, int slot) =>
        state.Working.Any(one => one.Slot == slot) ? "current"
        : state.Rebuilding?.Slot == slot ? "rebuilding"
        : "missing";
}
