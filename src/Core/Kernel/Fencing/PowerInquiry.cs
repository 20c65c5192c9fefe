using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Asks a silent node's fence devices whether it is off. It switches nothing. A spare device may name an outlet that
/// is no longer the node's, so one "on" outweighs every "off".
/// </summary>
internal sealed class PowerInquiry(FenceDeviceClient devices)
{
    private readonly Dictionary<string, Answers> _answers = [];

    private enum Power
    {
        Unknown,
        HasNoStatus,
        On,
        Off,
    }

    /// <summary>Drops what was said during a node's last silence.</summary>
    public void Forget(string node) => _answers.Remove(node);

    /// <summary>The level that says that a node is off, if no device objects. It is returned once.</summary>
    public async Task<string?> TakeLevelThatSawOffAsync(ClusterSnapshot snapshot, string node)
    {
        if (!_answers.Remove(node, out var answers) || answers.LevelThatSawOff(snapshot, node) is null)
        {
            return null;
        }

        await answers.Round.Ended();
        return answers.LevelThatSawOff(snapshot, node);
    }

    /// <summary>Waits for all devices; true if those of one level say "off", and none says "on".</summary>
    public async Task<bool> IsOffAsync(ClusterSnapshot snapshot, string node, TimeSpan timeout, CancellationToken ct)
    {
        if (!snapshot.Cluster.FencingEnabled || FencingHold.HoldsFencing(snapshot, node))
        {
            return false;
        }

        _answers.TryAdd(node, new Answers());
        var answers = _answers[node];
        var steps = FencingLevels.Of(snapshot, node).SelectMany(level => level.FencingLevel.Devices).Distinct();
        answers.Round = Task.WhenAll(
            steps.Select(async step => answers.Take(step, await AskAsync(snapshot, node, step, timeout, ct))));
        await answers.Round;
        return answers.LevelThatSawOff(snapshot, node) is not null;
    }

    private async Task<Power> AskAsync(
        ClusterSnapshot snapshot, string node, V1.FencingStep step, TimeSpan timeout, CancellationToken ct)
    {
        if (WatchdogFence.IsDevice(snapshot, step.Device))
        {
            return Power.HasNoStatus;
        }

        try
        {
            var id = Guid.NewGuid().ToString("N");
            return await devices.UseAsync(snapshot, node, step, FenceAction.Status, id, null, ct, timeout) switch
            {
                // The driver has refused without running the agent.
                { Verdict: FenceVerdict.Refused, ExitCode: 0 } => Power.HasNoStatus,
                { Succeeded: true, HasPowered: true, Powered: true } => Power.On,
                { Succeeded: true, HasPowered: true } => Power.Off,
                _ => Power.Unknown,
            };
        }
        catch (RpcException)
        {
            return Power.Unknown;
        }
    }

    /// <summary>What each device has said last during one silence.</summary>
    private sealed class Answers
    {
        private readonly Dictionary<V1.FencingStep, Power> _last = [];

        public Task Round { get; set; } = Task.CompletedTask;

        /// <summary>A question that times out withdraws no "on".</summary>
        public void Take(V1.FencingStep step, Power power)
        {
            if (power != Power.Unknown)
            {
                _last[step] = power;
            }
        }

        public string? LevelThatSawOff(ClusterSnapshot snapshot, string node) =>
            _last.ContainsValue(Power.On) ? null : FencingLevels.Of(snapshot, node).FirstOrDefault(SaysOff)?.Name();

        private bool SaysOff(V1.Object level)
        {
            var said = level.FencingLevel.Devices.Select(_last.GetValueOrDefault).ToList();
            return said.Contains(Power.Off) && !said.Contains(Power.Unknown);
        }
    }
}
