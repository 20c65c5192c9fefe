using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>Computes how long a host can outlive the last keep-alive of its core. Pure. See ADR 0026.</summary>
internal static class WatchdogTiming
{
    /// <summary>
    /// Timeouts until the worst device resets its host. Intel's TCO timer may reset only at its second expiry, and
    /// Linux sends one more keep-alive when the core exits, which can happen just before that reset.
    /// </summary>
    public const int TimeoutsUntilReset = 2 * 2;

    /// <summary>Devices count their seconds coarsely.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    /// <summary>Describes an armed device so that a leader of an earlier version also waits long enough.</summary>
    public static WatchdogReport Report(string identity, TimeSpan deviceTimeout) => new()
    {
        Identity = identity,
        Timeout = Duration.FromTimeSpan(deviceTimeout * TimeoutsUntilReset),
        DeviceTimeout = Duration.FromTimeSpan(deviceTimeout),
        Grant = Duration.FromTimeSpan(GrantRenewer.LifetimeMin),
    };

    /// <summary>The longest time from the last keep-alive to the reset, for a node of any version.</summary>
    public static TimeSpan ResetBound(WatchdogReport report) =>
        report.Timeout.ToTimeSpan() * (report.DeviceTimeout is null ? TimeoutsUntilReset : 1);

    /// <summary>
    /// The same for the other of two nodes. An earlier version may have stored the device's bare timeout in the state,
    /// and only the other node's report can rule that out.
    /// </summary>
    public static TimeSpan ResetBound(ArbiterState state, WatchdogReport? other) => other is null
        ? state.WatchdogTimeout.ToTimeSpan() * TimeoutsUntilReset
        : new[] { state.WatchdogTimeout.ToTimeSpan(), ResetBound(other) }.Max();

    /// <summary>How long another host waits, by its own clock, after a node's last grant was given.</summary>
    public static TimeSpan SureAfter(TimeSpan grant, TimeSpan resetBound) =>
        (grant + resetBound) * GrantRenewer.ClockSkewFactor + Margin;
}
