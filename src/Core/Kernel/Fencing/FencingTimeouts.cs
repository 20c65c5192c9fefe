using System.Globalization;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>The timeouts of fence actions, from the configuration of their devices.</summary>
internal static class FencingTimeouts
{
    /// <summary>How much later than its timeout a driver may answer.</summary>
    public static readonly TimeSpan AnswerMargin = TimeSpan.FromSeconds(5);

    /// <summary>How much later than the driver another node, which was asked to fence, may answer.</summary>
    public static readonly TimeSpan RelayMargin = TimeSpan.FromSeconds(5);

    /// <summary>What is declared of a step's device, defaults filled in.</summary>
    public static EffectiveFenceDevice Of(ClusterSnapshot snapshot, FencingStep step)
    {
        var spec = snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice ?? new FenceDeviceSpec();
        var device = EffectiveFenceDevice.Of(spec);
        var timeout = spec.Timeout ?? snapshot.FenceAgents.GetValueOrDefault(spec.Agent)?.Timeout;
        return device with
        {
            Timeout = timeout.ToTimeSpanOrNull() ?? device.Timeout,
            Delay = (step.Delay.ToTimeSpanOrNull() ?? device.Delay) + AgentsDelay(spec, step),
        };
    }

    /// <summary>
    /// The default timeout for an agent that needs more than the usual one, which is three times the usual
    /// power_timeout of fence-agents; null for other agents.
    /// </summary>
    public static TimeSpan? AdvisedBy(Driver.V1.Agent agent)
    {
        var advised = agent.Parameters.FirstOrDefault(parameter => parameter.Name == "power_timeout")?.DefaultValue;
        var timeout = TimeSpan.FromSeconds(ushort.TryParse(advised, CultureInfo.InvariantCulture, out var s) ? s : 0);
        return 3 * timeout > Defaults.FenceTimeout ? 3 * timeout : null;
    }

    /// <summary>The parameter "delay" of fence-agents. The core counts it, so that the node may yet return.</summary>
    public static TimeSpan AgentsDelay(FenceDeviceSpec device, FencingStep step)
    {
        var declared = step.Parameters.GetValueOrDefault("delay") ?? device.Parameters.GetValueOrDefault("delay");
        return device.Agent.StartsWith("fence_", StringComparison.Ordinal)
            && ushort.TryParse(declared, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(seconds)
            : TimeSpan.Zero;
    }

    /// <summary>
    /// How long all fence actions against a node by all of its levels may take: every try of every device, off and on.
    /// </summary>
    public static TimeSpan Bound(ClusterSnapshot snapshot, IEnumerable<FencingLevelSpec> levels) => levels.Aggregate(
        TimeSpan.Zero,
        (sum, level) => sum + level.Devices.Aggregate(TimeSpan.Zero, (of, step) => of + Bound(snapshot, level, step)));

    private static TimeSpan Bound(ClusterSnapshot snapshot, FencingLevelSpec level, FencingStep step)
    {
        var device = Of(snapshot, step);
        var tries = device.Attempts + (level.PowerOn ? 1 : 0);
        return device.Delay + device.RandomDelay + tries * (device.Timeout + AnswerMargin + RelayMargin);
    }
}
