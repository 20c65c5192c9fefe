using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Drills;

/// <summary>Works out how long the cluster would wait after a host's loss, by the rules that fence it. Pure.</summary>
/// <param name="snapshot">The store.</param>
/// <param name="lost">The host.</param>
/// <param name="survivor">The other of two voters; null where a quorum remains.</param>
internal sealed class RecoveryWaits(ClusterSnapshot snapshot, string lost, string? survivor)
{
    private bool HasArbiter => survivor is not null && snapshot.Arbiter.Use == ArbiterUse.InUse;

    private bool TakesTurns => survivor is not null && !HasArbiter;

    private DeviceReach Reach => FenceRace.TimeToAnswer(snapshot, lost) < snapshot.Cluster.GracePeriod
        ? DeviceReach.Steady
        : DeviceReach.Unclear;

    private IEnumerable<FencingLevelSpec> Levels => FencingLevels.Of(snapshot, lost).Select(one => one.FencingLevel);

    public static IEnumerable<DrillWait> Of(ClusterSnapshot snapshot, DrillLoss loss, IQuorum quorum)
    {
        if (!snapshot.Cluster.FencingEnabled || snapshot.Find(Kind.Node, loss.Node)?.Node.Role == NodeRole.Witness)
        {
            return [];
        }

        var waits = For(snapshot, loss.Node, quorum);
        DrillFault[] faults = [DrillFault.PowerCut, DrillFault.PowerCutWithBmc, DrillFault.Freeze, DrillFault.Panic];
        return faults.Select(fault => new DrillWait
        {
            Fault = fault,
            Wait = loss.Verdict == DrillVerdict.Fails ? null : waits.After(fault)?.ToDuration(),
        });
    }

    /// <summary>The slowest fencing of a host, if it is a reason for long waits.</summary>
    public static Duration? SlowestFencing(ClusterSnapshot snapshot, string node, IQuorum quorum) =>
        For(snapshot, node, quorum).TakesTurns && FenceRace.WasSlow(snapshot, node)
            ? FenceTrust.SlowestFencing(snapshot, node).ToDuration()
            : null;

    private static RecoveryWaits For(ClusterSnapshot snapshot, string lost, IQuorum quorum) => new(
        snapshot, lost,
        quorum.IsNeeded(lost) ? snapshot.Members.Keys.Except([lost]).FirstOrDefault(quorum.Votes) : null);

    private TimeSpan? After(DrillFault fault)
    {
        var level = Levels.FirstOrDefault(one => Proves(one, hasBmc: fault != DrillFault.PowerCutWithBmc));
        if (level is null)
        {
            return ForWatchdog();
        }

        // An outlet stays on if the cord is pulled at the host, so the dead BMC has to time out first.
        var late = Levels.TakeWhile(one => fault == DrillFault.PowerCutWithBmc && !one.Equals(level))
            .Aggregate(TimeSpan.Zero, (sum, one) => sum + FencingTimeouts.Of(snapshot, one.Devices[0]).Timeout);
        if (late > TimeSpan.Zero)
        {
            return snapshot.Cluster.Tolerance + late + ForTurn(RivalSign.None, late);
        }

        if (fault is DrillFault.PowerCut or DrillFault.PowerCutWithBmc && PowerDevices.AreAllOf(snapshot, level))
        {
            return fault == DrillFault.PowerCut ? snapshot.Cluster.HeartbeatTimeout : snapshot.Cluster.Tolerance;
        }

        var devices = level.Devices.Select(step => FencingTimeouts.Of(snapshot, step)).ToList();
        var untilFirst = ForRival(fault) - (TakesTurns ? devices[0].Delay : TimeSpan.Zero);
        return devices.Aggregate(
            snapshot.Cluster.Tolerance + untilFirst, (sum, device) => sum + device.Delay + device.RandomDelay);
    }

    private TimeSpan ForRival(DrillFault fault) =>
        ForTurn(fault == DrillFault.Freeze ? RivalSign.Frozen : RivalSign.Gone, TimeSpan.Zero);

    private TimeSpan ForTurn(RivalSign sign, TimeSpan elapsed) => !TakesTurns
        ? TimeSpan.Zero
        : FenceRace.LastLook(snapshot) + TakeoverPolicy.NextTurn(
            new(new(), survivor!, new(snapshot, lost), Apart: TimeSpan.Zero),
            new(sign, Reach, elapsed, Missed: TimeSpan.Zero)).Wait;

    private TimeSpan? ForWatchdog()
    {
        if (snapshot.Reports.GetValueOrDefault(lost)?.Watchdog is not { Timeout: not null } watchdog)
        {
            return null;
        }

        var reset = WatchdogTiming.ResetBound(watchdog);
        if (survivor is not null)
        {
            return HasArbiter ? WatchdogTiming.SureAfter(ArbiterPolicy.Lease, reset) : null;
        }

        return FencingLevels.StepsOf(snapshot, lost).Any(step => WatchdogFence.IsDevice(snapshot, step.Device))
            ? snapshot.Cluster.Tolerance + WatchdogTiming.SureAfter(watchdog.Grant.ToTimeSpan(), reset)
            : null;
    }

    private bool Proves(FencingLevelSpec level, bool hasBmc)
    {
        var agents = level.Devices.Select(step => snapshot.Find(Kind.FenceDevice, step.Device)?.FenceDevice.Agent)
            .OfType<string>().ToList();
        var traits = agents.ConvertAll(agent => snapshot.Agents.OfFenceAgent(agent));
        return !agents.Exists(BuiltInDevices.Has) && traits.Exists(one => !one.ProvesNothing)
            && (hasBmc || !traits.Exists(one => one.FailsWithHost));
    }
}
