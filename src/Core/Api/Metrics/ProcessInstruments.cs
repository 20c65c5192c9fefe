using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Microkernel.Api.Metrics;

/// <summary>What the core's process uses, under the names that every Prometheus client has for it.</summary>
internal static class ProcessInstruments
{
    public static void AddTo(Meter meter)
    {
        using var self = Process.GetCurrentProcess();
        var started = new DateTimeOffset(self.StartTime).ToUnixTimeMilliseconds() / 1000.0;
        meter.CreateObservableGauge("process_start_time_seconds", () => started,
            description: "When the core was started, since 1970.");
        meter.CreateObservableCounter("process_cpu_seconds_total", () => Environment.CpuUsage.TotalTime.TotalSeconds,
            description: "Processor time that the core has used.");
        meter.CreateObservableGauge("process_resident_memory_bytes", () => Environment.WorkingSet,
            description: "Resident memory of the core.");
        meter.CreateObservableGauge(
            "process_open_fds", () => Directory.EnumerateFileSystemEntries("/proc/self/fd").Count(),
            description: "Open file descriptors of the core.");
        meter.CreateObservableGauge("dotnet_gc_heap_bytes", () => GC.GetTotalMemory(forceFullCollection: false),
            description: "Managed memory of the core, garbage included.");
        meter.CreateObservableCounter("dotnet_gc_pause_seconds_total", () => GC.GetTotalPauseDuration().TotalSeconds,
            description: "Time that the core stood still for garbage collections.");
        // Labels: generation.
        meter.CreateObservableCounter("dotnet_gc_collections_total",
            () => Enumerable.Range(0, GC.MaxGeneration + 1).Select(generation => new Measurement<int>(
                GC.CollectionCount(generation), new KeyValuePair<string, object?>("generation", generation))),
            description: "Garbage collections of the core that reached a generation.");
    }
}
