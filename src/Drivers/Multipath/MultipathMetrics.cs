using System.Diagnostics.Metrics;
using Microkernel.Drivers.Multipath.Maps;

namespace Microkernel.Drivers.Multipath;

/// <summary>What the driver measures of maps.</summary>
internal static class MultipathMetrics
{
    private static readonly Meter Meter = new("Microkernel.Drivers.Multipath");

    public static void Observe(MapAgent agent)
    {
        // Labels: map, state.
        Meter.CreateObservableGauge(
            "microkernel_multipath_paths",
            () => agent.Maps.SelectMany(map => new[]
            {
                Count(map, "active", map.Seen?.Paths.Count(path => path.IsActive) ?? 0),
                Count(map, "failed", map.Seen?.Paths.Count(path => !path.IsActive) ?? 0),
            }),
            description: "Number of paths in that state: active or failed.");
        // Labels: map.
        Meter.CreateObservableGauge(
            "microkernel_multipath_paths_expected",
            () => agent.Maps.Select(map => new Measurement<int>(map.Spec.PathsMin, Label(map))),
            description: "Number of active paths below which the map is degraded.");
    }

    private static Measurement<int> Count(WatchedMap map, string state, int count) =>
        new(count, Label(map), KeyValuePair.Create("state", (object?)state));

    private static KeyValuePair<string, object?> Label(WatchedMap map) =>
        KeyValuePair.Create("map", (object?)(map.Spec.Settings.GetValueOrDefault("alias") ?? map.Spec.Wwid));
}
