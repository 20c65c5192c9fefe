using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>On the leader, repeats the power-on of a fenced node. A BMC may refuse it soon after an "off".</summary>
internal sealed class PowerRestorer(
    FenceDeviceDispatcher devices, LeaderWriter writer, EventRecorder events, LeaderToken leader, TimeProvider time)
    : Controller(minInterval: Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(20);

    /// <summary>Later, somebody may be working on the host.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    public override void Watch(Triggers on) => on.Change(now => now.FenceResults);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var owed = snapshot.FenceResults.Keys.Where(node => IsOwed(snapshot, node)).ToList();
        await Task.WhenAll(owed.Select(node => PowerOnAsync(snapshot, node, ct)));
        return owed.Count > 0 ? Interval : null;
    }

    private bool IsOwed(ClusterSnapshot snapshot, string node) =>
        snapshot.FenceResults[node] is { PowerOnDevices.Count: > 0, Proof: { } proof }
        && snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Offline } member
        && proof.Equals(member.Proof) && (time.GetUtcNow() - proof.Time.ToDateTimeOffset()).Duration() < Limit;

    private async Task PowerOnAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var result = snapshot.FenceResults[node];
        if (snapshot.Find(V1.Object.SpecOneofCase.FencingLevel, result.PowerOnLevel) is not { } level)
        {
            return;
        }

        foreach (var (index, step) in level.FencingLevel.Devices.Index()
            .Where(one => result.PowerOnDevices.Contains(one.Item.Device)))
        {
            if (!(await devices.RunAsync(snapshot, node, level, index, powerOn: true, leader, ct)).Succeeded)
            {
                return;
            }

            events.Record(MembershipEvents.PoweredOn(node, step.Device));
        }

        var done = new FenceResultRecord(result) { PowerOnLevel = "" };
        done.PowerOnDevices.Clear();
        await writer.CommitAndWaitAsync(
            new Transaction().IfUnchanged(Tables.FenceResults, node, snapshot).Put(Tables.FenceResults, node, done),
            ct);
    }
}
