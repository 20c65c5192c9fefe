using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Tries a node's levels in rising order until all devices of one have verified it off; only then, so that redundant
/// power supplies are off at the same time, is power given back.
/// </summary>
internal sealed class FencingLevels(
    FenceDeviceDispatcher device, PowerInquiry power, SwitchingTimes times, Random random, TimeProvider time)
{
    /// <summary>Levels declared for a node, the lowest first.</summary>
    public static IReadOnlyList<Object> Of(ClusterSnapshot snapshot, string node) =>
    [
        .. snapshot.FencingLevelsOf(node).OrderBy(level => level.FencingLevel.Level),
    ];

    public static IEnumerable<FencingStep> StepsOf(ClusterSnapshot snapshot, string node) =>
        Of(snapshot, node).SelectMany(level => level.FencingLevel.Devices).Distinct();

    /// <summary>Whether a step switches this node's power: not its storage, a watchdog or another host.</summary>
    public static bool SwitchesPower(ClusterSnapshot snapshot, string node, FencingStep step) =>
        !UnfencingPolicy.IsNeeded(snapshot, step.Device) && !WatchdogFence.IsDevice(snapshot, step.Device)
        && !FenceTrust.IsLost(snapshot, node, step)
        && !MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents)
            .Any(one => one.Node == node && one.Level.FencingLevel.Devices[one.Index].Equals(step));

    /// <summary>The levels that a fencing leaves out, each with a device that is to blame.</summary>
    public static IEnumerable<(Object Level, string Device, string Reason)> Unusable(ClusterSnapshot snapshot) =>
        MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents)
            .Select(step => (step.Level, step.Device, step.Reason)).Concat(FenceTrust.Distrusted(snapshot));

    public static string DevicesOf(Object level) =>
        string.Join(" and ", level.FencingLevel.Devices.Select(step => step.Device));

    /// <summary>Answers the level that has verified the node off; null when none has.</summary>
    /// <param name="snapshot">What is declared.</param>
    /// <param name="request">The fencing. One of two waits for the arbiter's level beside the others.</param>
    /// <param name="shots">Takes in each use of a device.</param>
    /// <param name="ct">Ends it, verified or not.</param>
    public async Task<Object?> TakePowerAsync(
        ClusterSnapshot snapshot, FencingRequest request, List<FenceShot> shots, CancellationToken ct)
    {
        var node = request.Node;
        var unusable = Unusable(snapshot).ToList();
        var arbiter = request.IsWanted is null ? null : ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter);
        var seen = power.SawOn(node) ? Power.On : Power.Unknown;
        // A BMC that has died with its host takes minutes to fail, while the PDU has already answered.
        var first = await power.TakeLevelThatSawOffAsync(snapshot, node);
        var failed = new List<FencingStep>();
        foreach (var level in Of(snapshot, node).Where(one => one != arbiter).OrderBy(one => one.Name() != first))
        {
            Task<string?> ObjectorAsync(CancellationToken end) =>
                power.FindObjectorAsync(snapshot, level.FencingLevel, failed, end);
            if (unusable.Find(one => one.Level.Name() == level.Name()) is { Level: not null } wrong)
            {
                shots.Add(Failed(level, wrong.Device, $"not used: {wrong.Reason}"));
            }
            else if (await (request.Decision?.UntilExpiredAsync(ObjectorAsync, ct) ?? ObjectorAsync(ct))
                is { } objector)
            {
                shots.Add(Failed(level, DevicesOf(level), $"not used: it says \"off\", but {objector} says \"on\""));
            }
            else if (await TryLevelAsync(snapshot, request, level, level.Name() == first ? Power.Off : seen, shots, ct))
            {
                return level;
            }
            else
            {
                failed.AddRange(level.FencingLevel.Devices);
            }
        }

        return null;
    }

    /// <summary>
    /// Whether a level whose devices have all succeeded proves that the node is off: those that only allow the others
    /// do not.
    /// </summary>
    public static bool IsProven(IReadOnlyCollection<FenceShot> used)
    {
        if (used.Any(shot => shot is { Succeeded: true, Advisory: false }))
        {
            return true;
        }

        foreach (var shot in used)
        {
            shot.Succeeded = false;
            shot.Reason = "it allows fencing, and no other device of its level does it";
        }

        return false;
    }

    /// <summary>
    /// Gives a node its power back by all devices of the level that took it. Those that let nodes in do so when the
    /// node has rebooted: given back now, its storage would be written by what still runs there.
    /// </summary>
    public async Task GivePowerAsync(
        ClusterSnapshot snapshot, string node, Object level, LeaderToken leader, ICollection<FenceShot> shots,
        CancellationToken ct)
    {
        var advisory = shots.Where(shot => shot.Advisory).Select(shot => shot.Device).ToHashSet();
        for (var index = 0; index < level.FencingLevel.Devices.Count; index++)
        {
            var name = level.FencingLevel.Devices[index].Device;
            if (!advisory.Contains(name) && !UnfencingPolicy.IsNeeded(snapshot, name))
            {
                shots.Add(await device.RunAsync(snapshot, node, level, index, powerOn: true, leader, ct));
            }
        }
    }

    private static FenceShot Failed(Object level, string device, string reason) =>
        new() { Level = level.FencingLevel.Level, Device = device, Action = "off", Reason = reason, Took = new() };

    private async Task<bool> TryLevelAsync(
        ClusterSnapshot snapshot, FencingRequest request, Object level, Power seen, List<FenceShot> shots,
        CancellationToken ct)
    {
        if (seen != Power.Off && request.Decision is FencingTurn { HasExpired: false } turn)
        {
            var answer = await turn.AwaitAsync(snapshot, level.FencingLevel, wasSeenOn: seen == Power.On, ct);
            seen = answer.Power;
            request = request with { AgentsEnd = turn.AgentsEnd };
            if (seen == Power.Unknown && !turn.HasExpired)
            {
                shots.Add(Failed(level, answer.Device, answer.Reason));
                return false;
            }
        }

        var verified = await UseDevicesAsync(snapshot, request, level, seen, shots, ct);
        if (!verified && IsTurnOver(request) && request.Decision is FencingTurn ended
            && await ended.LandsAsync(snapshot, level.FencingLevel, ct))
        {
            times.SeeOff(request.Node);
            // Only the answer to an "off" is proof, and that can no longer hit a running host.
            verified = await UseDevicesAsync(snapshot, request with { AgentsEnd = null }, level, Power.Off, shots, ct);
        }

        if (!verified)
        {
            times.End(request.Node);
        }

        return verified;
    }

    private bool IsTurnOver(FencingRequest request) => time.Uptime() >= request.AgentsEnd;

    private async Task<bool> UseDevicesAsync(
        ClusterSnapshot snapshot, FencingRequest request, Object level, Power seen, List<FenceShot> shots,
        CancellationToken ct)
    {
        var used = new List<FenceShot>();
        var verified = true;
        for (var index = 0; index < level.FencingLevel.Devices.Count && verified; index++)
        {
            verified = await TryDeviceAsync(snapshot, request, level, index, seen, used, ct);
            if (verified && !used[^1].Advisory && request.Decision is not null)
            {
                // A host that returns now is not spared: it would run on one of its power supplies.
                request = request with { Decision = null, IsWanted = null };
            }
        }

        verified = verified && IsProven(used);
        shots.AddRange(used);
        return verified;
    }

    private async Task<bool> TryDeviceAsync(
        ClusterSnapshot snapshot, FencingRequest request, Object level, int index, Power seen, List<FenceShot> shots,
        CancellationToken ct)
    {
        var step = level.FencingLevel.Devices[index];
        var declared = FencingTimeouts.Of(snapshot, step);
        var hasWaitedForTurn = index == 0 && request.Decision is FencingTurn;
        var delay = (hasWaitedForTurn ? TimeSpan.Zero : declared.Delay) + declared.RandomDelay * random.NextDouble();
        if (delay > TimeSpan.Zero && seen != Power.Off)
        {
            await (request.Decision?.DelayAsync(delay, ct) ?? Task.Delay(delay, time, ct));
        }

        // A node that has lost only some of its disks must not continue as a member.
        var decision = UnfencingPolicy.IsNeeded(snapshot, step.Device) ? null : request.Decision;
        for (var attempt = 0; attempt < declared.Attempts && IsWanted(); attempt++)
        {
            times.Begin(request.Node, seen == Power.On, FencingTimeouts.Bound(snapshot, [level.FencingLevel]));
            var shot = decision is null ? await SendAsync(ct) : await decision.UntilExpiredAsync(SendAsync, ct);
            var wasEnded = shot is null || (!shot.Succeeded && IsTurnOver(request));
            decision?.HasLeftARequest |= wasEnded;
            shots.Add(shot ?? Failed(level, step.Device, "its agent was ended; the device may still act"));
            shots[^1].FoundOff = seen == Power.Off;
            if (wasEnded || shot!.Succeeded)
            {
                return !wasEnded;
            }
        }

        return false;

        bool IsWanted() => request.Decision?.HasExpired != true && request.IsWanted?.Invoke() != false;

        Task<FenceShot> SendAsync(CancellationToken end) => device.RunAsync(
            snapshot, request.Node, level, index, powerOn: false, request.Authority, end,
            expires: decision is not null, until: request.AgentsEnd);
    }
}
