using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Orders two nodes that have lost each other. A board acts on a request even if its sender is off by then, so the
/// loser waits until the winner's request must have taken effect (ADR 0061). Pure.
/// </summary>
internal static class FenceRace
{
    /// <summary>How often a device that did not answer is asked again.</summary>
    public static readonly TimeSpan AskInterval = TimeSpan.FromSeconds(2);

    /// <summary>How long any device may take to act. One that was quick in a test can be slow in a fault.</summary>
    private static readonly TimeSpan SlowDevice = TimeSpan.FromSeconds(20);

    /// <summary>How much later than the loser the winner may get its device's answer.</summary>
    private static readonly TimeSpan Skew = AskInterval + TimeSpan.FromSeconds(1);

    /// <summary>How far apart the ports of a switch may return, with link negotiation and a spanning tree.</summary>
    private static readonly TimeSpan PortSpread = TimeSpan.FromMinutes(1);

    /// <summary>A level that takes longer than this to answer was out of reach.</summary>
    public static TimeSpan LongestAnswer(ClusterSnapshot snapshot, V1.FencingLevelSpec level) =>
        TimeSpan.FromSeconds(7) + PromptAnswer(snapshot, level);

    /// <summary>A level that answers within this time was in reach when it was asked.</summary>
    public static TimeSpan PromptAnswer(ClusterSnapshot snapshot, V1.FencingLevelSpec level) =>
        TimeSpan.FromSeconds(3) + (3 * level.Devices.Max(step =>
            snapshot.DeviceChecks.GetValueOrDefault(step.Device) is { Reason: "", Took: { } took }
                ? took.ToTimeSpan()
                : TimeSpan.Zero));

    /// <summary>What both add after that. It covers the whole turn of a loser that has reached its device.</summary>
    public static TimeSpan OutageWait(ClusterSnapshot snapshot, string self, string other) => Waits.Longest(
        PortSpread,
        Handicap(snapshot, self, other).Duration() + TimeToLand(snapshot, self) + TimeToLand(snapshot, other));

    /// <summary>Whether a loser holds nothing and could take over, so that the two may change places.</summary>
    public static bool IsIdleLoser(ClusterSnapshot snapshot, string node, string other) =>
        !Serves(snapshot, node) && Serves(snapshot, other) && Yields(snapshot, node, other)
        && DelayOf(snapshot, other, device => device.Delay) == TimeSpan.Zero
        && snapshot.Find(Kind.Node, node)?.Node is { Standby: false, Leave: false, Maintenance: false }
        && !snapshot.OfKind(Kind.Location)
            .Any(ban => ban.Location.Node == node && ban.Location.Score <= Scores.MinusInfinity);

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

    /// <summary>How long a node waits in addition to the declared delays.</summary>
    public static TimeSpan ExtraWait(ClusterSnapshot snapshot, string self, string other) =>
        Yields(snapshot, self, other) && snapshot.FencingLevelsOf(self).Any()
            ? Waits.Longest(TimeToLand(snapshot, self) - Handicap(snapshot, self, other), TimeSpan.Zero)
            : TimeSpan.Zero;

    /// <summary>
    /// The same for a node that begins late, or at which a request is aimed already. The other does not know that, and
    /// a core that has restarted may lack the last changes. So it lets a loser's whole turn pass, whoever wins.
    /// </summary>
    public static TimeSpan LateWait(ClusterSnapshot snapshot, string self, string other)
    {
        if (!snapshot.FencingLevelsOf(self).Any())
        {
            return TimeSpan.Zero;
        }

        var othersWait = Waits.Longest(Handicap(snapshot, other, self), TimeToLand(snapshot, other));
        return othersWait + TimeToLand(snapshot, self) + ExtraWait(snapshot, self, other);
    }

    /// <summary>
    /// How long a node still waits that has lost time with a failing device. The turns of the two alternate, and it
    /// takes the next of its own, because the other cannot know how late it is.
    /// </summary>
    public static TimeSpan UntilNextTurn(
        ClusterSnapshot snapshot, string self, string other, TimeSpan first, TimeSpan lost)
    {
        var turn = Waits.Longest(TimeToLand(snapshot, self), TimeToLand(snapshot, other));
        var round = turn + Waits.Longest(turn, Handicap(snapshot, self, other).Duration());
        var missed = Math.Max(0, Math.Ceiling((lost - first - AskInterval) / round));
        return Waits.Longest(first + (missed * round) - lost, TimeSpan.Zero);
    }

    /// <summary>How long after accepting a request a node's device must have switched it off.</summary>
    public static TimeSpan TimeToAct(ClusterSnapshot snapshot, string node) =>
        Waits.Longest(SlowDevice, FenceTrust.SlowestFencing(snapshot, node) * 1.25);

    private static bool Serves(ClusterSnapshot snapshot, string node) =>
        ActiveState.On(snapshot, node).Any(instance => !HostCheck.Is(snapshot.DeclarationOf(instance)?.Resource));

    /// <summary>How long after the beginning of the other's turn its request must have switched a node off.</summary>
    private static TimeSpan TimeToLand(ClusterSnapshot snapshot, string node) =>
        Skew + TimeToAct(snapshot, node) + DelayOf(snapshot, node, device => device.RandomDelay);

    /// <summary>How much later than the other a node fences by the declared delays.</summary>
    private static TimeSpan Handicap(ClusterSnapshot snapshot, string self, string other) =>
        Declared(snapshot, self, other) - Declared(snapshot, other, self);

    private static TimeSpan Declared(ClusterSnapshot snapshot, string by, string target) =>
        PriorityFencing.Of(snapshot, by, target) + DelayOf(snapshot, target, device => device.Delay);

    private static TimeSpan DelayOf(ClusterSnapshot snapshot, string node, Func<EffectiveFenceDevice, TimeSpan> of) =>
        TimeSpan.FromTicks(snapshot.FencingLevelsOf(node)
            .Select(level => level.FencingLevel.Devices.Sum(step => of(FencingTimeouts.Of(snapshot, step)).Ticks))
            .DefaultIfEmpty().Max());
}
