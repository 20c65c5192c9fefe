using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// On the leader, enables and disables the use of the arbiter, in the steps that <see cref="ArbiterPolicy"/> decides.
/// </summary>
internal sealed class ArbiterController(IQuorum quorum, LeaderWriter writer, NodeIdentity self, EventRecorder events)
    : Controller
{
    public override void Watch(Triggers on) => on.Quorum().While(now => now.ArbiterRevision != 0);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        string[] nodes = quorum.Pair is { BothVote: true } pair ? [self.Node, pair.Other] : [];
        var next = !quorum.HasQuorum ? null
            : nodes.Length > 0 ? ArbiterPolicy.Next(snapshot, nodes)
            // The next voter beside this node learns of it before that.
            : snapshot.Arbiter.Use != ArbiterUse.Unspecified
                ? ArbiterPolicy.Step(snapshot.Arbiter, ArbiterUse.Unspecified)
            : null;
        if (next is null)
        {
            return null;
        }

        var step = new Transaction().IfUnchanged(Tables.Arbiter, snapshot).Put(Tables.Arbiter, next);
        if (await writer.CommitAndWaitAsync(step, ct) is null || nodes.Length == 0 || next.Use == ArbiterUse.Changing
            || ArbiterPolicy.DeviceOf(snapshot) is not { } device)
        {
            return null;
        }

        events.Record(next.Use == ArbiterUse.InUse
            ? EventFactory.About(
                "FenceDevice", device.Name(), "ArbiterInUse", Severity.Info, $"arbiter {device.Name()} is in use")
            : EventFactory.About("FenceDevice", device.Name(), "ArbiterSuspended", Severity.Warning,
                $"arbiter {device.Name()} is not in use: {ArbiterPolicy.SwitchedOff(snapshot, nodes) ?? ArbiterPolicy.Fault(snapshot, nodes)}"));
        return null;
    }
}
