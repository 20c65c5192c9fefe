using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Objects;

/// <summary>
/// A new or changed fence device is not used before it has said "on". A change therefore waits for that, so that a
/// host can be fenced as soon as the command has returned.
/// </summary>
internal static class FirstDeviceChecks
{
    /// <summary>A device that is slower, or cannot be asked for the power, shows in the status instead.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Waits for the targets that the change of a revision has added to a snapshot.</summary>
    public static async Task WaitAsync(
        ClusterTracker tracker, ClusterSnapshot before, long revision, TimeProvider time, CancellationToken ct)
    {
        var known = TargetsIn(before).Select(KeyOf).ToHashSet();
        using var timeout = new CancellationTokenSource(Patience, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        await tracker.WaitUntilAsync(
            now => now.Revision >= revision && TargetsIn(now).All(one => known.Contains(KeyOf(one)) || IsChecked(one)),
            limit.Token).Ended();

        bool IsChecked(CheckTarget target) => target.Snapshot.FenceTargets.ContainsKey(KeyOf(target))
            || (target.Snapshot.DeviceChecks.GetValueOrDefault(target.Device) is { Reason.Length: > 0 }
                && target.Snapshot.DeviceChecks.RevisionOf(target.Device) > revision);
    }

    private static IEnumerable<CheckTarget> TargetsIn(ClusterSnapshot snapshot) =>
        CheckTarget.All(snapshot).Where(one => one.MustBeOn && FenceTrust.RestsOnPower(snapshot, one.Step));

    private static string KeyOf(CheckTarget target) =>
        FenceTrust.RecordKeyOf(target.Snapshot, target.Node, target.Step);
}
