using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>How a device has answered since the other node was lost.</summary>
internal enum DeviceReach
{
    Unclear,

    /// <summary>It has said "on" within the grace period, so the switch in between has not restarted.</summary>
    Steady,

    /// <summary>It was out of reach too, and the other node's port may be about to return.</summary>
    Regained,
}

/// <summary>
/// One attempt of one of two nodes that have no arbiter. Its wait begins when a level's devices have answered, and it
/// expires as soon as the other node is no longer lost (ADR 0011).
/// </summary>
/// <param name="wait">How long the other may fence first, by what this turn finds and the time that has passed.</param>
/// <param name="isWanted">Whether the other is still lost.</param>
/// <param name="earlier">The attempt that has failed before this one in the same loss, if any.</param>
internal sealed class FencingTurn(
    Func<RivalSign, DeviceReach, TimeSpan, TimeSpan> wait, Func<bool> isWanted, FencingTurn? earlier,
    PowerInquiry power, RivalProbe rival, EventRecorder events, TimeProvider time) : FencingDecision(isWanted, time)
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    /// <summary>A timer may fire this much too early.</summary>
    private static readonly TimeSpan Precision = TimeSpan.FromMilliseconds(50);

    /// <summary>By level: when the first of the questions was asked that have had no answer.</summary>
    private readonly Dictionary<FencingLevelSpec, TimeSpan> _askingSince = earlier?._askingSince ?? [];
    private readonly List<FencingLevelSpec> _unanswered = [];
    private TimeSpan _waitsUntil;
    private TimeSpan _askedAt;

    /// <summary>From when both nodes count their turns: the first question, or the end of an outage.</summary>
    private (TimeSpan At, bool FollowsOutage)? _origin = earlier is { HasExpired: false } ? earlier._origin : null;

    public TimeSpan WaitLeft => _waitsUntil - Time.Uptime();

    /// <summary>The devices of a level whose answer is overdue; null for none.</summary>
    public string? Overdue(ClusterSnapshot snapshot) => (
        from asked in _askingSince
        where Time.Uptime() - asked.Value > FenceRace.LongestAnswer(snapshot, asked.Key)
            && !_unanswered.Contains(asked.Key)
        select string.Join(" or ", asked.Key.Devices.Select(step => step.Device))).FirstOrDefault();

    /// <summary>How long this node has let the other go first.</summary>
    public TimeSpan Waited { get; private set; }

    /// <summary>Whether the other had power after a network outage, which may be all that is wrong with it.</summary>
    public bool FollowsOutage { get; private set; }

    /// <summary>Waits until a level may be used, unless its devices give no answer; returns what they said.</summary>
    public async Task<(Power Power, string Device, string Reason)> AwaitAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, bool wasSeenOn, CancellationToken ct)
    {
        // The questions of the grace period have then gone unanswered too.
        _askingSince.TryAdd(level, Time.Uptime() - (wasSeenOn ? TimeSpan.Zero : Defaults.GracePeriod));
        var isFirst = _origin is null;
        _origin ??= (Time.Uptime(), false);
        var answer = await AskAsync(snapshot, level, ct);
        if (answer.Power == Power.Unknown)
        {
            _unanswered.Add(level);
            return answer;
        }

        _askingSince.Remove(level, out var since);
        if (answer.Power == Power.Off)
        {
            return answer;
        }

        // A device that answers as soon as its password is corrected was not out of reach.
        var unanswered = _askedAt - Waits.Longest(since, power.CorrectedAt);
        var reach = unanswered > FenceRace.LongestAnswer(snapshot, level) ? DeviceReach.Regained
            : wasSeenOn ? DeviceReach.Steady
            : DeviceReach.Unclear;
        if (isFirst || reach == DeviceReach.Regained)
        {
            _origin = (_askedAt, reach == DeviceReach.Regained);
        }

        reach = _origin.Value.FollowsOutage ? DeviceReach.Regained : reach;
        var listens = answer.Power == Power.On || RivalProbe.UsesArp(snapshot);
        var sign = listens ? await ListenAsync(snapshot, level.Node, ct) : RivalSign.None;
        FollowsOutage = reach == DeviceReach.Regained && sign != RivalSign.Frozen;
        var start = _origin.Value.At + (listens ? FenceRace.LastLook(snapshot) : TimeSpan.Zero);
        var isOff = await WaitForTurnAsync(
            snapshot, level, () => wait(sign, reach, Time.Uptime() - start), watches: answer.Power == Power.On, ct);
        return isOff ? answer with { Power = Power.Off } : answer;
    }

    /// <summary>Whether a level that did not answer does so now. Both nodes must then begin again at once.</summary>
    public async Task<bool> IsDeviceBackAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var level in Time.Uptime() - _askedAt >= FenceRace.AskInterval ? _unanswered : [])
        {
            if ((await AskAsync(snapshot, level, ct)).Power != Power.Unknown)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>A node that oversleeps its turn waits for the next. True if the other goes off meanwhile.</summary>
    private async Task<bool> WaitForTurnAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, Func<TimeSpan> timeLeft, bool watches, CancellationToken ct)
    {
        var isOff = false;
        while (!isOff && !HasExpired && timeLeft() is var length && length > Precision)
        {
            events.Record(MembershipEvents.FencingDelayed(level.Node, length, FollowsOutage));
            var began = Time.Uptime();
            _waitsUntil = began + length;
            isOff = watches && await GoesOffAsync(snapshot, level, _waitsUntil, ct);
            await DelayAsync(isOff ? TimeSpan.Zero : Waits.Longest(WaitLeft, TimeSpan.Zero), ct);
            _waitsUntil = TimeSpan.Zero;
            Waited += Time.Uptime() - began;
            // A question that hangs may be why the turn was missed.
            watches = false;
        }

        return isOff;
    }

    private async Task<RivalSign> ListenAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var length = FenceRace.LastLook(snapshot);
        var sign = UntilExpiredAsync(end => rival.ProbeAsync(snapshot, node, length, end), ct);
        await Task.WhenAll(sign, DelayAsync(length, ct));
        return await sign;
    }

    /// <summary>Keeps asking during the wait, as long as no question can be in the way of a fence action.</summary>
    private async Task<bool> GoesOffAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, TimeSpan until, CancellationToken ct)
    {
        var isShared = snapshot.Members.Keys.Except([level.Node]).Any(node =>
            PowerDevices.AddressesOf(snapshot, node).Intersect(PowerDevices.AddressesOf(snapshot, level.Node)).Any());
        var took = TimeSpan.Zero;
        while (!isShared && !HasExpired && until - Time.Uptime() > 2 * (took + WatchInterval))
        {
            await DelayAsync(WatchInterval, ct);
            var began = Time.Uptime();
            var limit = Waits.Longest(until - began, WatchInterval);
            var (state, _, _) = await UntilExpiredAsync(end => power.AskAsync(snapshot, level, end, limit), ct);
            if (state != Power.On)
            {
                return state == Power.Off;
            }

            took = Time.Uptime() - began;
        }

        return false;
    }

    private async Task<(Power Power, string Device, string Reason)> AskAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, CancellationToken ct)
    {
        var answer = await UntilExpiredAsync(end => power.AskAsync(snapshot, level, end), ct);
        _askedAt = Time.Uptime();
        return answer;
    }
}
