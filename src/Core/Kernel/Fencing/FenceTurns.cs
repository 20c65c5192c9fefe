using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model.Agents;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// The moments at which one of two nodes may ask for the other to be switched off, counted from the loss.
/// They follow from the store alone, and each lasts until its request must have taken effect, so the turns of the two
/// never overlap (ADR 0011). Pure.
/// </summary>
/// <param name="First">Its first turn.</param>
/// <param name="Round">The time from one of its turns to the next.</param>
/// <param name="Slack">For how long after its beginning a turn may still be used.</param>
/// <param name="Sending">How long after its beginning the agents of a turn are ended.</param>
/// <param name="IsIdle">Whether it has the first turn only because it is idle, and needs a reason to use it.</param>
/// <param name="OthersEnd">When the other has had a turn that it would use, whatever it counts from.</param>
internal sealed record FenceTurns(
    TimeSpan First, TimeSpan Round, TimeSpan Slack, TimeSpan Sending, bool IsIdle, TimeSpan OthersEnd)
{
    /// <summary>Within these, each node has had a turn that it would use, even after the restart of a switch.</summary>
    private const int QuickRounds = 3;

    /// <summary>The turns after the quick rounds, long enough for a device that is slower than in its test.</summary>
    public FenceTurns? Later { get; private init; }

    /// <inheritdoc cref="FenceRace.OutageWait"/>
    public TimeSpan OutageWait { get; private init; }

    /// <summary>The turn of a node that has found nothing out about the other.</summary>
    public TimeSpan Usual => IsIdle ? First + Round : First;

    public static FenceTurns Of(ClusterSnapshot snapshot, string self, string other)
    {
        var quick = Of(snapshot, self, other, trustsTests: true);
        var slow = Of(snapshot, self, other, trustsTests: false);
        return quick with { Later = slow with { First = slow.First + (QuickRounds * quick.Round) } };
    }

    /// <summary>The first of its turns that begins no earlier than a time, and that it can still use.</summary>
    public Turn Next(TimeSpan earliest, TimeSpan elapsed, TimeSpan? outageEnd = null)
    {
        var allowed = Waits.Longest(earliest, outageEnd + OutageWait ?? earliest);
        var skipped = Math.Max(0, Math.Ceiling((Waits.Longest(allowed, elapsed - Slack) - First) / Round));
        var untilBeginning = First + (skipped * Round) - elapsed;
        return skipped >= QuickRounds && Later is not null
            ? Later.Next(earliest, elapsed, outageEnd)
            : new(Waits.Longest(untilBeginning, TimeSpan.Zero), UntilAgentsEnd: untilBeginning + Sending);
    }

    private static FenceTurns Of(ClusterSnapshot snapshot, string self, string other, bool trustsTests)
    {
        var exposure = FenceRace.TimeToLand(snapshot, self, trustsTests);
        var handicap = FenceRace.Handicap(snapshot, self, other);
        var turn = Waits.Longest(exposure, FenceRace.TimeToLand(snapshot, other, trustsTests));
        var round = turn + Waits.Longest(turn, handicap.Duration());
        var declared = FenceRace.Declared(snapshot, self, other);
        var slack = FenceRace.Slack(snapshot, other);
        var sending = FenceRace.TimeToSend(snapshot, other, trustsTests);
        var wait = FenceRace.OutageWait(snapshot, self, other, trustsTests);
        if (!snapshot.FencingLevelsOf(self).Any())
        {
            return new(declared, round, slack, sending, IsIdle: false, OthersEnd: TimeSpan.Zero) { OutageWait = wait };
        }

        var isIdle = GoesAheadAsIdle(snapshot, self, other);
        var first = isIdle ? TimeSpan.Zero
            : GoesAheadAsIdle(snapshot, other, self) ? exposure
            : FenceRace.Yields(snapshot, self, other) ? declared + Waits.Longest(exposure - handicap, TimeSpan.Zero)
            : declared;
        var start = declared - Waits.Longest(handicap, TimeSpan.Zero);
        return new(first, round, slack, sending, isIdle, OthersEnd: start + round + exposure) { OutageWait = wait };
    }

    private static bool GoesAheadAsIdle(ClusterSnapshot snapshot, string node, string other) =>
        RivalProbe.UsesArp(snapshot) && snapshot.StandIns?.Nodes.Contains(node) == true
        && !Serves(snapshot, node) && Serves(snapshot, other) && FenceRace.Yields(snapshot, node, other)
        && !FenceRace.HasDelay(snapshot, node) && !FenceRace.HasDelay(snapshot, other);

    private static bool Serves(ClusterSnapshot snapshot, string node) =>
        ActiveState.On(snapshot, node).Any(instance => !HostCheck.Is(snapshot.DeclarationOf(instance)?.Resource));
}
