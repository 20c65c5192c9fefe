using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>Asks a silent node's fence devices whether it is off. It switches nothing.</summary>
internal sealed class PowerInquiry(FenceDeviceClient devices)
{
    private readonly Dictionary<string, string> _sawOff = [];

    /// <summary>The level that has last said that a node is off; null where none has. It is returned once.</summary>
    public string? TakeLevelThatSawOff(string node) => _sawOff.Remove(node, out var level) ? level : null;

    /// <summary>True as soon as the devices of one level all say so; false where none does in time.</summary>
    public async Task<bool> IsOffAsync(ClusterSnapshot snapshot, string node, TimeSpan timeout, CancellationToken ct)
    {
        _sawOff.Remove(node);
        if (!snapshot.Cluster.FencingEnabled || FencingHold.HoldsFencing(snapshot, node))
        {
            return false;
        }

        var levels = FencingLevels.Of(snapshot, node).Select(async level =>
            (level.Metadata.Name, await Task.WhenAll(level.FencingLevel.Devices.Select(SaysOffAsync)))).ToList();
        while (levels.Count > 0)
        {
            var answered = await Task.WhenAny(levels);
            levels.Remove(answered);
            var (level, answers) = await answered;
            if (answers.Contains(true) && !answers.Contains(false))
            {
                _sawOff[node] = level;
                return true;
            }
        }

        return false;

        // Null for a device that has no status: the driver then refuses without running its agent.
        async Task<bool?> SaysOffAsync(V1.FencingStep step)
        {
            try
            {
                var answer = WatchdogFence.IsDevice(snapshot, step.Device) ? null : await devices.UseAsync(
                    snapshot, node, step, FenceAction.Status, Guid.NewGuid().ToString("N"), null, ct, timeout);
                return answer is null or { Verdict: FenceVerdict.Refused, ExitCode: 0 }
                    ? null
                    : answer is { Succeeded: true, HasPowered: true, Powered: false };
            }
            catch (RpcException)
            {
                return false;
            }
        }
    }
}
