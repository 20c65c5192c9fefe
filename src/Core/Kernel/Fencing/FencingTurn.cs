using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// One attempt of one of two nodes that have no arbiter. It lets a request go only in this node's turn, and only to
/// devices that have just answered. It expires as soon as the other node is no longer lost (ADR 0011).
/// </summary>
/// <param name="next">This node's next turn.</param>
/// <param name="isWanted">Whether the other is still lost.</param>
/// <param name="clock">The uptimes from which both nodes count their turns, and from which this one may act.</param>
/// <param name="earlier">The attempt that has failed before this one in the same loss, if any.</param>
internal sealed class FencingTurn(
    Func<Look, Turn> next, Func<bool> isWanted, Func<(TimeSpan? Origin, TimeSpan? Beginning)> clock,
    FencingTurn? earlier, PowerInquiry power, RivalProbe rival, EventRecorder events, TimeProvider time)
    : FencingDecision(isWanted, time)
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    /// <summary>By level: when the first of the questions was asked that have had no answer.</summary>
    private readonly Dictionary<FencingLevelSpec, TimeSpan> _askingSince = earlier?._askingSince ?? [];
    private readonly List<FencingLevelSpec> _unanswered = [];
    private TimeSpan _waitsUntil;
    private TimeSpan _askedAt;

    /// <summary>When the devices returned from an outage.</summary>
    private TimeSpan? _regainedAt = earlier is { HasExpired: false } ? earlier._regainedAt : null;

    /// <summary>Whether the last answer was late. A device whose next one is late too is slow, and not back.</summary>
    private bool _wasLate = earlier?._wasLate ?? false;

    public TimeSpan WaitLeft => _waitsUntil - Time.Uptime();

    /// <summary>The uptime at which the agents of the level that may now be used must end; null for never.</summary>
    public TimeSpan? AgentsEnd { get; private set; }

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
        var began = Time.Uptime();
        AgentsEnd = null;
        _askingSince.TryAdd(level, began - (wasSeenOn ? TimeSpan.Zero : Defaults.GracePeriod));
        while (true)
        {
            var lookBegan = Time.Uptime();
            var (answer, sign, reach) = await LookAsync(snapshot, level, wasSeenOn, ct);
            if (answer.Power is Power.Unknown or Power.Off || HasExpired)
            {
                _waitsUntil = TimeSpan.Zero;
                return answer;
            }

            var now = Time.Uptime();
            var (origin, beginning) = clock();
            var counted = origin ?? began;
            var missed = Waits.Longest(_regainedAt ?? counted, beginning ?? counted) - counted;
            var (length, untilEnd) = next(new(sign, reach, now - counted - FenceRace.LastLook(snapshot), missed));
            Announce(level.Node, length);
            var lookTime = now - lookBegan;
            var isLookFresh = length - WatchInterval <= lookTime
                && length - WatchInterval <= FenceRace.LongestAnswer(snapshot, level);
            if (isLookFresh)
            {
                AgentsEnd = now + untilEnd;
                await DelayAsync(length, ct);
                Waited += length;
                _waitsUntil = TimeSpan.Zero;
                return answer;
            }

            var nextLook = _waitsUntil - lookTime;
            var isOff = answer.Power == Power.On && await GoesOffAsync(snapshot, level, nextLook, ct);
            await DelayAsync(isOff ? TimeSpan.Zero : Waits.Longest(nextLook - Time.Uptime(), TimeSpan.Zero), ct);
            Waited += Time.Uptime() - now;
            wasSeenOn = !_askingSince.ContainsKey(level);
            if (isOff || HasExpired)
            {
                _waitsUntil = TimeSpan.Zero;
                return isOff ? answer with { Power = Power.Off } : answer;
            }
        }
    }

    /// <summary>Whether a request lands within this turn, after its agent was ended.</summary>
    public async Task<bool> LandsAsync(ClusterSnapshot snapshot, FencingLevelSpec level, CancellationToken ct)
    {
        var turnEnds = AgentsEnd + FenceRace.TimeAfterAgents(snapshot, level.Node);
        while (!HasExpired && turnEnds + WatchInterval - Time.Uptime() is { Ticks: > 0 } left)
        {
            if ((await UntilExpiredAsync(end => power.AskAsync(snapshot, level, end, left), ct)).Power == Power.Off)
            {
                return true;
            }

            await DelayAsync(WatchInterval, ct);
        }

        return false;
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

    /// <summary>Asks the devices and listens for the other node; afterwards, if a network may have returned.</summary>
    private async Task<((Power Power, string Device, string Reason), RivalSign, DeviceReach)> LookAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, bool wasSeenOn, CancellationToken ct)
    {
        _askingSince.TryAdd(level, Time.Uptime());
        var began = Time.Uptime();
        var listening = wasSeenOn ? ListenAsync(snapshot, level.Node, ct) : null;
        var answer = await AskAsync(snapshot, level, ct);
        if (answer.Power == Power.Unknown)
        {
            _unanswered.Add(level);
            _wasLate = false;
            return (answer, RivalSign.None, DeviceReach.Unclear);
        }

        _askingSince.Remove(level, out var since);
        if (answer.Power == Power.Off)
        {
            return (answer, RivalSign.None, DeviceReach.Unclear);
        }

        // A device that answers as soon as its password is corrected was not out of reach.
        var isLate = _askedAt - Waits.Longest(since, power.CorrectedAt) > FenceRace.LongestAnswer(snapshot, level);
        if (isLate && !(_wasLate && _regainedAt is not null))
        {
            _regainedAt = _askedAt;
        }

        _wasLate = isLate;
        var wasPrompt = _askedAt - began <= FenceRace.PromptAnswer(snapshot, level);
        var sign = await (wasPrompt && listening is not null ? listening : ListenAsync(snapshot, level.Node, ct));
        var reach = _regainedAt is not null ? DeviceReach.Regained
            : wasSeenOn ? DeviceReach.Steady
            : DeviceReach.Unclear;
        FollowsOutage = reach == DeviceReach.Regained && sign != RivalSign.Frozen;
        return (answer, sign, reach);
    }

    private void Announce(string node, TimeSpan length)
    {
        var until = Time.Uptime() + length;
        if (length > WatchInterval && until - _waitsUntil > WatchInterval)
        {
            events.Record(MembershipEvents.FencingDelayed(node, length, FollowsOutage));
        }

        _waitsUntil = until;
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
                _askingSince[level] = began;
                return state == Power.Off;
            }

            took = Time.Uptime() - began;
            _wasLate = took > FenceRace.PromptAnswer(snapshot, level);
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
