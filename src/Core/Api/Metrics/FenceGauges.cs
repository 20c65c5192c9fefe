using System.Diagnostics.Metrics;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Metrics;

/// <summary>Gauges of whether fencing would work now.</summary>
internal static class FenceGauges
{
    public static void AddTo(Meter meter, ClusterTracker tracker, ScrapedStatus status)
    {
        meter.CreateObservableGauge("microkernel_fencing_enabled",
            () => status.WithQuorum(_ => [new Measurement<int>(tracker.Current.Cluster.FencingEnabled ? 1 : 0)]),
            description: "1 while lost nodes are fenced.");
        // Labels: device.
        meter.CreateObservableGauge("microkernel_fence_device_up",
            () => Checked(status)
                .Select(device => new Measurement<int>(device.Reason.Length == 0 ? 1 : 0, Tag(device))),
            description: "1 while a fence device answers when it is asked.");
        // Labels: device.
        meter.CreateObservableGauge("microkernel_fence_device_last_answer_timestamp_seconds",
            () => Checked(status).Select(device => new Measurement<double>(
                device.LastAnswer?.ToDateTimeOffset().ToUnixTimeMilliseconds() / 1000.0 ?? 0, Tag(device))),
            description: "When a fence device last answered, since 1970; 0 if it never did.");
        // Labels: device.
        meter.CreateObservableGauge("microkernel_fence_device_check_seconds",
            () => Checked(status).Where(device => device.Took is not null)
                .Select(device => new Measurement<double>(device.Took.ToTimeSpan().TotalSeconds, Tag(device))),
            description: "How long the last check of a fence device took.");

        // One that is new is not broken: it is asked within a second. Without a quorum nobody asks.
        IEnumerable<FenceDeviceStatus> Checked(ScrapedStatus scraped) =>
            scraped.Current.FenceDevices.Where(device => scraped.Current.Quorate
                && tracker.Current.DeviceChecks.ContainsKey(device.Name));
    }

    private static KeyValuePair<string, object?> Tag(FenceDeviceStatus device) => new("device", device.Name);
}
