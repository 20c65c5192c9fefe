using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Asks a silent node's fence devices whether it is off. It switches nothing. A spare device may name an outlet that
/// is no longer the node's, so one "on" outweighs every "off".
/// </summary>
internal sealed class PowerInquiry(FenceDeviceClient devices, DeviceCredibility credibility)
{
    /// <summary>For a device that has just failed, and may be dead.</summary>
    private static readonly TimeSpan ObjectionTimeout = TimeSpan.FromSeconds(20);

    /// <summary>For a question that a recovery waits for.</summary>
    private static readonly TimeSpan GlanceTimeout = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, Answers> _answers = [];

    /// <inheritdoc cref="FenceDeviceClient.CorrectedAt"/>
    public TimeSpan CorrectedAt => devices.CorrectedAt;

    /// <summary>Whether a device has said "on" during a node's silence.</summary>
    public bool SawOn(string node) => _answers.GetValueOrDefault(node) is { HasOn: true };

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
        answers.Round = AskAllAsync(snapshot, node, answers, timeout, ct);
        await answers.Round;
        return answers.LevelThatSawOff(snapshot, node) is not null;
    }

    /// <summary>Whether any device says now that a node is on.</summary>
    public async Task<bool> IsOnAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var answers = new Answers();
        await AskAllAsync(snapshot, node, answers, GlanceTimeout, ct);
        return answers.HasOn;
    }

    /// <summary>
    /// Returns a level whose answer alone proves a node off: each of its devices switches power, has said "on" while
    /// the node was running, and says "off" now.
    /// </summary>
    public async Task<V1.Object?> FindProofAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var answers = new Answers();
        await AskAllAsync(snapshot, node, answers, ObjectionTimeout, ct);
        // An outlet stays on for a host that was shut down, so only an earlier level can object.
        var levels = FencingLevels.Of(snapshot, node)
            .TakeWhile(level => level.FencingLevel.Devices.All(step => answers.Of(step) != Power.On));
        return levels.FirstOrDefault(level => level.FencingLevel.Devices.All(step =>
            answers.Of(step) == Power.Off && FenceTrust.IsEarned(snapshot, node, step)
            && FencingLevels.SwitchesPower(snapshot, node, step)
            && !snapshot.Agents.OfFenceAgent(FenceTrust.SpecOf(snapshot, step).Agent).CallsSuspendedOff));
    }

    /// <summary>Asks all devices of a level now; returns the answer that counts, and whose it is.</summary>
    public async Task<(Power Power, string Device, string Reason)> AskAsync(
        ClusterSnapshot snapshot, V1.FencingLevelSpec level, CancellationToken ct, TimeSpan? limit = null)
    {
        var answers = await Task.WhenAll(level.Devices.Select(async step =>
        {
            var (power, reason) = await AskStepAsync(snapshot, level.Node, step, limit, ct);
            // These can fence even though their status fails.
            var needsNone = !FenceTrust.RestsOnPower(snapshot, step);
            return (Power: power == Power.Unknown && needsNone ? Power.HasNoStatus : power, step.Device, reason);
        }));
        return answers.MinBy(answer => answer.Power);
    }

    /// <summary>Returns a device of the failed levels that says "on" while a spare level says "off".</summary>
    public async Task<string?> FindObjectorAsync(
        ClusterSnapshot snapshot, V1.FencingLevelSpec spare, IEnumerable<V1.FencingStep> failed, CancellationToken ct)
    {
        // Access to storage and power say nothing about each other.
        bool IsOfPower(V1.FencingStep step) => !UnfencingPolicy.IsNeeded(snapshot, step.Device);
        var others = failed.Where(IsOfPower).ToList();
        if (others.Count == 0 || !spare.Devices.All(IsOfPower)
            || (await AskAsync(snapshot, spare, ct)).Power != Power.Off)
        {
            return null;
        }

        var answers = await Task.WhenAll(others.Select(async step =>
            (step.Device, (await devices.AskAsync(snapshot, spare.Node, step, ct, ObjectionTimeout)).Power)));
        return answers.FirstOrDefault(answer => answer.Power == Power.On).Device;
    }

    private Task AskAllAsync(
        ClusterSnapshot snapshot, string node, Answers answers, TimeSpan timeout, CancellationToken ct) =>
        Task.WhenAll(FencingLevels.StepsOf(snapshot, node).Where(step => !FenceTrust.IsLost(snapshot, node, step))
            .Select(async step =>
                answers.Take(step, (await AskStepAsync(snapshot, node, step, timeout, ct)).Power)));

    /// <summary>An "off" that does not count is no answer.</summary>
    private async Task<(Power Power, string Reason)> AskStepAsync(
        ClusterSnapshot snapshot, string node, V1.FencingStep step, TimeSpan? limit, CancellationToken ct)
    {
        var answer = await devices.AskAsync(snapshot, node, step, ct, limit);
        return answer.Power != Power.Off || await credibility.IsCredibleAsync(snapshot, node, step, ct)
            ? answer
            : (Power.Unknown, $"its \"off\" proves nothing: {DeviceCredibility.Reason(node)}");
    }

    /// <summary>What each device has said last during one silence.</summary>
    private sealed class Answers
    {
        private readonly Dictionary<V1.FencingStep, Power> _last = [];

        public Task Round { get; set; } = Task.CompletedTask;

        public bool HasOn => _last.ContainsValue(Power.On);

        public Power Of(V1.FencingStep step) => _last.GetValueOrDefault(step);

        /// <summary>A question that times out withdraws no "on".</summary>
        public void Take(V1.FencingStep step, Power power)
        {
            if (power != Power.Unknown)
            {
                _last[step] = power;
            }
        }

        /// <summary>A spare level goes first only if it has called the running node on.</summary>
        public string? LevelThatSawOff(ClusterSnapshot snapshot, string node) => HasOn
            ? null
            : FencingLevels.Of(snapshot, node)
                .Where((level, index) => index == 0 || FenceTrust.IsEarned(snapshot, level.FencingLevel))
                .FirstOrDefault(SaysOff)?.Name();

        private bool SaysOff(V1.Object level) => level.FencingLevel.Devices.Min(Of) == Power.Off;
    }
}
