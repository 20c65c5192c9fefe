using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Tries a node's levels in rising order until all devices of one have verified it off; only then, so that redundant
/// power supplies are off at the same time, is power given back.
/// </summary>
internal sealed class FencingLevels(FenceDeviceDispatcher device, PowerInquiry power, Random random, TimeProvider time)
{
    /// <summary>Levels declared for a node, the lowest first.</summary>
    public static IReadOnlyList<Object> Of(ClusterSnapshot snapshot, string node) =>
    [
        .. snapshot.FencingLevelsOf(node).OrderBy(level => level.FencingLevel.Level),
    ];

    public static string DevicesOf(Object level) =>
        string.Join(" and ", level.FencingLevel.Devices.Select(step => step.Device));

    /// <summary>Answers the level that has verified the node off; null when none has.</summary>
    /// <param name="snapshot">What is declared.</param>
    /// <param name="node">Node to fence.</param>
    /// <param name="leader">The leader that asks for it.</param>
    /// <param name="shots">Takes in each use of a device.</param>
    /// <param name="ct">Ends it, verified or not.</param>
    /// <param name="isWanted">
    /// Asked before each attempt; when it is no more, nobody is fenced. It is given only by one of two without a
    /// quorum, which waits for the arbiter's level beside the others.
    /// </param>
    public async Task<Object?> TakePowerAsync(
        ClusterSnapshot snapshot, string node, LeaderToken leader, ICollection<FenceShot> shots, CancellationToken ct,
        Func<bool>? isWanted = null)
    {
        var misdirected = MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents);
        // A BMC that has died with its host takes minutes to fail, while the PDU has already answered.
        var first = await power.TakeLevelThatSawOffAsync(snapshot, node);
        foreach (var level in Of(snapshot, node).OrderBy(level => level.Name() != first))
        {
            if (isWanted is not null && level == ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter))
            {
                continue;
            }

            if (misdirected.FirstOrDefault(step => step.Level.Name() == level.Name()) is { } wrong)
            {
                shots.Add(new FenceShot
                {
                    Level = level.FencingLevel.Level,
                    Device = wrong.Device,
                    Action = "off",
                    Reason = $"not used: {wrong.Reason}",
                });
                continue;
            }
            var used = new List<FenceShot>();
            var verified = true;
            for (var index = 0; index < level.FencingLevel.Devices.Count && verified; index++)
            {
                verified = await TakePowerAsync(snapshot, node, level, index, leader, used, isWanted, ct);
            }

            verified = verified && IsProven(used);
            foreach (var shot in used)
            {
                shots.Add(shot);
            }

            if (verified)
            {
                return level;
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

    private async Task<bool> TakePowerAsync(
        ClusterSnapshot snapshot, string node, Object level, int index, LeaderToken leader,
        List<FenceShot> shots, Func<bool>? isWanted, CancellationToken ct)
    {
        var declared = FencingTimeouts.Of(snapshot, level.FencingLevel.Devices[index]);
        var delay = declared.Delay + declared.RandomDelay * random.NextDouble();
        if (delay > TimeSpan.Zero)
        {
            await Task.Delay(delay, time, ct);
        }

        for (var attempt = 0; attempt < declared.Attempts && isWanted?.Invoke() != false; attempt++)
        {
            var shot = await device.RunAsync(snapshot, node, level, index, powerOn: false, leader, ct);
            shots.Add(shot);
            if (shot.Succeeded)
            {
                return true;
            }
        }
        return false;
    }
}
