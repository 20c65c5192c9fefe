using Microkernel.Kernel;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;

namespace Microkernel.Api.StatusReporting;

/// <summary>What a status needs of the kernel's mutable state, copied in one turn.</summary>
/// <param name="Snapshot">The store; without a quorum, with what this node knows of itself.</param>
/// <param name="QuorumLost">When this node lost its quorum; null while it has one.</param>
/// <param name="Outlook">What becomes of its resources without one.</param>
/// <param name="MayPowerOff">Whether it has none, is to leave, and may be switched off.</param>
/// <param name="BeingFenced">The nodes that it is fencing.</param>
/// <param name="Takeover">The other one of two nodes, if this one waits for it.</param>
internal sealed record LocalView(
    ClusterSnapshot Snapshot, DateTimeOffset? QuorumLost, string Outlook, bool MayPowerOff, List<string> BeingFenced,
    (string Other, string Reason, bool ContinuesByItself, bool HasAll)? Takeover);

/// <summary>Reads what only this node's kernel knows. It runs on the kernel's context.</summary>
internal sealed class LocalStatus(
    ClusterTracker tracker, IQuorum quorum, LocalResources local, DriverReports drivers, PendingLeave pendingLeave,
    ILeaseHolder lease, WaitingHosts waiting, FencingCoordinator fencing, NodeIdentity self, TimeProvider time,
    StartFailures failures, TwoNodeTakeover? takeover = null)
{
    private (DateTimeOffset Since, long Timestamp)? _loss;

    /// <summary>Records a loss of the quorum. Returns how long it has lasted; null while there is a quorum.</summary>
    public TimeSpan? ObserveQuorum()
    {
        _loss = quorum.HasQuorum ? null : _loss ?? (time.GetUtcNow(), time.GetTimestamp());
        return _loss is { } loss ? time.GetElapsedTime(loss.Timestamp) : null;
    }

    public LocalView Read()
    {
        var snapshot = tracker.Current;
        var nodes = snapshot.OfKind(V1.Object.SpecOneofCase.Node).Select(node => node.Metadata.Name);
        var view = new LocalView(
            snapshot, QuorumLost: null, Outlook: "", MayPowerOff: false, [.. nodes.Where(fencing.MayLosePower)],
            takeover?.Waiting is ({ } other, { } reason)
                ? (other, reason, takeover.ContinuesByItself, takeover.CanContinueWithout(other))
                : null);
        return ObserveQuorum() is not { } alone ? view : view with
        {
            Snapshot = AddTo(snapshot),
            QuorumLost = _loss?.Since,
            Outlook = QuorumLossForecast.Of(pendingLeave.Snapshot, self, local.MaybeActive(), alone, lease.Standing),
            MayPowerOff =
                PowerOffReadiness.IsHarmlessAlone(pendingLeave.Snapshot, self.Node, local.MaybeActive(), alone),
        };
    }

    /// <summary>The store as it would be if it had taken what this node knows of itself.</summary>
    private ClusterSnapshot AddTo(ClusterSnapshot snapshot)
    {
        var resources = snapshot.Resources;
        var names = snapshot.Resources.On(self.Node).Select(pair => pair.Key.Resource)
            .Concat(local.MaybeActive().Select(active => active.Resource)).Distinct();
        foreach (var name in names.ToList())
        {
            if (local.Find(name) is { } record)
            {
                resources = resources.SetItem(new ResourceOnNode(self.Node, name), record);
            }
        }

        if (snapshot.Reports.GetValueOrDefault(self.Node)?.Clone() is not { } report)
        {
            return snapshot with { Resources = resources };
        }

        // What ran before this boot is not shown as running.
        report.BootId = self.BootId;
        drivers.AddTo(report);
        report.WaitingHosts.Clear();
        waiting.AddTo(report);
        report.StartFailures.Clear();
        failures.AddTo(report);
        return snapshot with { Resources = resources, Reports = snapshot.Reports.SetItem(self.Node, report) };
    }
}
