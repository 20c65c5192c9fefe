using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// On the leader, checks each fence target at its device's interval, and at once if it is new or its node has joined,
/// which may be another machine now.
/// </summary>
internal sealed class FenceTargetMonitor(
    FenceTargetCheck check, FenceDeviceClient devices, ClusterTracker tracker, LeaderWriter writer, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromSeconds(1))
{
    /// <summary>For a target that gave no answer, or a wrong one.</summary>
    private static readonly TimeSpan DoubtInterval = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (string Incarnation, TimeSpan DueAt)> _checked = [];

    public override void Watch(Triggers on) => on.Change(now => (now.Members, now.Objects, now.DeviceChecks));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var targets = (
            from node in snapshot.OfKind(Object.SpecOneofCase.Node).Select(one => one.Name())
            from step in FencingLevels.StepsOf(snapshot, node)
            select new Target(FenceTrust.KeyOf(snapshot, node, step), node, step)).ToList();
        foreach (var target in targets.Where(one => IsDue(snapshot, one)))
        {
            var isSound = await check.RunAsync(snapshot, target.Node, target.Step, ct)
                && !FenceTrust.IsLost(tracker.Current, target.Node, target.Step);
            var interval = isSound ? FencingTimeouts.Of(snapshot, target.Step).MonitorInterval : DoubtInterval;
            _checked[target.Key] = (snapshot.Members[target.Node].Incarnation, time.Uptime() + interval);
        }

        await ForgetAllButAsync(snapshot, targets.ConvertAll(target => target.Key), ct);
        return targets.Count > 0 ? DoubtInterval : null;
    }

    private bool IsDue(ClusterSnapshot snapshot, Target target)
    {
        // A device that fails its own check may be a script that must be run only to fence.
        var works = snapshot.DeviceChecks.GetValueOrDefault(target.Step.Device) is { Reason: "" };
        if (!works || !devices.IsAvailable || FenceTargetCheck.MustWait(tracker.Current)
            || snapshot.Members.GetValueOrDefault(target.Node) is not { State: MemberState.Online } member)
        {
            return false;
        }

        var (incarnation, dueAt) = _checked.GetValueOrDefault(target.Key);
        return incarnation != member.Incarnation || time.Uptime() >= dueAt;
    }

    private async Task ForgetAllButAsync(ClusterSnapshot snapshot, List<string> declared, CancellationToken ct)
    {
        _checked.Keys.Except(declared).ToList().ForEach(key => _checked.Remove(key));
        var deletions = new Transaction();
        deletions.Add(snapshot.FenceTargets.Keys.Except(declared).Select(Tables.FenceTargets.Delete)
            .Concat(snapshot.FencingWorked.Keys.Except(snapshot.Members.Keys).Select(Tables.FencingWorked.Delete))
            .Take(Transaction.BatchMax));
        if (deletions.Writes.Count > 0)
        {
            await writer.CommitAndWaitAsync(deletions, ct);
        }
    }

    private sealed record Target(string Key, string Node, FencingStep Step);
}
