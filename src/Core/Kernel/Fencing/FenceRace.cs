using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// The times that count when two nodes have lost each other. A board acts on a request even if its sender is off by
/// then, so each node has to know how long the other's request may take (ADR 0011). Pure.
/// </summary>
internal static class FenceRace
{
    /// <summary>How often a device that did not answer is asked again.</summary>
    public static readonly TimeSpan AskInterval = TimeSpan.FromSeconds(2);

    /// <summary>How far apart the ports of a switch may return, with link negotiation and a spanning tree.</summary>
    private static readonly TimeSpan PortSpread = TimeSpan.FromMinutes(1);

    /// <summary>How far apart two nodes may notice that their devices have returned.</summary>
    private static readonly TimeSpan NoticeSpread = TimeSpan.FromSeconds(10);

    /// <summary>How long any device may take to accept. One that was quick in a test can be slow in a fault.</summary>
    private static readonly TimeSpan SlowToAccept = TimeSpan.FromSeconds(10);

    /// <summary>How long any device may then take to act.</summary>
    private static readonly TimeSpan SlowToAct = TimeSpan.FromSeconds(20);

    /// <summary>How much later than the other a node may begin to count.</summary>
    private static readonly TimeSpan Skew = TimeSpan.FromSeconds(1);

    /// <summary>A level that takes longer than this to answer was out of reach.</summary>
    public static TimeSpan LongestAnswer(ClusterSnapshot snapshot, V1.FencingLevelSpec level) =>
        TimeSpan.FromSeconds(7) + PromptAnswer(snapshot, level);

    /// <summary>A level that answers within this time was in reach when it was asked.</summary>
    public static TimeSpan PromptAnswer(ClusterSnapshot snapshot, V1.FencingLevelSpec level) =>
        TimeSpan.FromSeconds(3) + (3 * level.Devices.Max(step => LastAnswer(snapshot, step)));

    /// <summary>How long a node sends nothing after a device's outage. The loser lets the winner go first.</summary>
    public static TimeSpan OutageWait(ClusterSnapshot snapshot, string self, string other, bool trustsTests) =>
        PortSpread + (Yields(snapshot, self, other) ? TimeToLand(snapshot, self, trustsTests) + NoticeSpread : default);

    /// <summary>
    /// How long after a device has answered the other node must have been heard, if a network has just returned. Linux
    /// repeats an ARP request after a second.
    /// </summary>
    public static TimeSpan LastLook(ClusterSnapshot snapshot) =>
        TimeSpan.FromSeconds(1.5) + snapshot.Cluster.HeartbeatInterval;

    /// <summary>Whether a node is the loser: by the declared delays, or else by what the two run.</summary>
    public static bool Yields(ClusterSnapshot snapshot, string self, string other)
    {
        var handicap = Handicap(snapshot, self, other);
        return handicap == TimeSpan.Zero ? PriorityFencing.Yields(snapshot, self, other) : handicap > TimeSpan.Zero;
    }

    public static bool HasDelay(ClusterSnapshot snapshot, string node) => FirstDelay(snapshot, node) > TimeSpan.Zero;

    /// <summary>How long a node's slowest device has lately taken to answer, in whole seconds.</summary>
    public static TimeSpan TimeToAnswer(ClusterSnapshot snapshot, string node) => TimeSpan.FromSeconds(
        FencingLevels.StepsOf(snapshot, node).Max(step => (int?)LastAnswer(snapshot, step).TotalSeconds) ?? 0);

    /// <summary>For how long after its beginning a turn against a node may still be used.</summary>
    public static TimeSpan Slack(ClusterSnapshot snapshot, string node) =>
        AskInterval + (2 * TimeToAnswer(snapshot, node));

    /// <summary>
    /// How long after accepting a request a node's devices must have switched it off. One that has never been measured
    /// may need its whole timeout.
    /// </summary>
    public static TimeSpan TimeToAct(ClusterSnapshot snapshot, string node) =>
        UntestedSteps(snapshot, node, trustsTests: true).Select(steps => TimeoutOf(snapshot, steps))
            .Append(TimeAfterAgents(snapshot, node)).Max();

    /// <summary>
    /// How long after the beginning of a turn its agents against a node are ended. An agent repeats its request until
    /// the device can be reached, so only its end bounds when the request is accepted.
    /// </summary>
    public static TimeSpan TimeToSend(ClusterSnapshot snapshot, string node, bool trustsTests = true)
    {
        // Only a device that reports the power can be asked for the outcome after its agent has ended.
        var timeouts = UntestedSteps(snapshot, node, trustsTests).Select(steps => TimeoutOf(snapshot, steps)
            - (steps.All(step => FenceTrust.RestsOnPower(snapshot, step)) ? TimeAfterAgents(snapshot, node) : default));
        var needed = Slack(snapshot, node) + timeouts.Append(Measured(snapshot, node)).Max();
        var least = SlowToAccept + (3 * TimeToAnswer(snapshot, node));
        return Waits.Longest(needed, least) + DelaysWithinTurn(snapshot, node);
    }

    /// <summary>Whether a fencing of a node has been so slow that it lengthens the turns.</summary>
    public static bool WasSlow(ClusterSnapshot snapshot, string node) =>
        Measured(snapshot, node) + AskInterval > SlowToAccept;

    /// <summary>How long a turn lasts after its agents have ended.</summary>
    public static TimeSpan TimeAfterAgents(ClusterSnapshot snapshot, string node) =>
        Waits.Longest(SlowToAct, Measured(snapshot, node));

    /// <summary>How long after the beginning of the other's turn its request must have switched a node off.</summary>
    public static TimeSpan TimeToLand(ClusterSnapshot snapshot, string node, bool trustsTests = true) =>
        Skew + TimeToSend(snapshot, node, trustsTests) + TimeAfterAgents(snapshot, node);

    /// <summary>How much later than the other a node fences by the declared delays.</summary>
    public static TimeSpan Handicap(ClusterSnapshot snapshot, string self, string other) =>
        Declared(snapshot, self, other) - Declared(snapshot, other, self);

    /// <summary>How long a node is told to wait before it fences the other. Its turns include that.</summary>
    public static TimeSpan Declared(ClusterSnapshot snapshot, string by, string target) =>
        PriorityFencing.Of(snapshot, by, target) + FirstDelay(snapshot, target);

    private static TimeSpan Measured(ClusterSnapshot snapshot, string node) =>
        FenceTrust.SlowestFencing(snapshot, node) * 1.25;

    /// <summary>For each level of a node, the steps that have never switched it off, or count as such.</summary>
    private static IEnumerable<List<V1.FencingStep>> UntestedSteps(
        ClusterSnapshot snapshot, string node, bool trustsTests)
    {
        var measured = (trustsTests ? FenceTrust.LastWorked(snapshot, node) : null)?.Targets ?? [];
        bool IsUntested(V1.FencingStep step) => !WatchdogFence.IsDevice(snapshot, step.Device)
            && !measured.Contains(FenceTrust.KeyOf(snapshot, node, step));
        return snapshot.FencingLevelsOf(node).Select(level => level.FencingLevel.Devices.Where(IsUntested).ToList());
    }

    private static TimeSpan TimeoutOf(ClusterSnapshot snapshot, IEnumerable<V1.FencingStep> steps) =>
        steps.Aggregate(TimeSpan.Zero, (sum, step) => sum + FencingTimeouts.Of(snapshot, step).Timeout);

    private static TimeSpan FirstDelay(ClusterSnapshot snapshot, string node) =>
        FencingLevels.StepsOf(snapshot, node).FirstOrDefault() is { } step
            ? FencingTimeouts.Of(snapshot, step).Delay
            : TimeSpan.Zero;

    private static TimeSpan DelaysWithinTurn(ClusterSnapshot snapshot, string node) =>
        TimeSpan.FromTicks(snapshot.FencingLevelsOf(node)
            .Select(level => level.FencingLevel.Devices.Select(step => FencingTimeouts.Of(snapshot, step))
                .Select((device, index) => device.RandomDelay.Ticks + (index == 0 ? 0 : device.Delay.Ticks)).Sum())
            .DefaultIfEmpty().Max());

    private static TimeSpan LastAnswer(ClusterSnapshot snapshot, V1.FencingStep step) =>
        snapshot.DeviceChecks.GetValueOrDefault(step.Device) is { Reason: "", Took: { } took }
            ? took.ToTimeSpan()
            : TimeSpan.Zero;
}
