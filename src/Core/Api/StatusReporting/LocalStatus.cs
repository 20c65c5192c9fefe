using Microkernel.Kernel;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;

namespace Microkernel.Api.StatusReporting;

/// <summary>This node's local status, which reaches no store without a quorum.</summary>
internal sealed class LocalStatus(
    LocalResources local, DriverRegistry drivers, PendingLeave pendingLeave, ILeaseHolder lease, WaitingHosts waiting,
    NodeIdentity self)
{
    /// <summary>
    /// Whether this node, which has had no quorum for some time, is to leave and may be switched off.
    /// </summary>
    public bool MayPowerOff(TimeSpan withoutQuorum) =>
        PowerOffReadiness.IsHarmlessAlone(pendingLeave.Snapshot, self.Node, local.MaybeActive(), withoutQuorum);

    /// <summary>What becomes of what this node runs, which has had no quorum for some time.</summary>
    public string Outlook(TimeSpan withoutQuorum) =>
        QuorumLossForecast.Of(pendingLeave.Snapshot, self, local.MaybeActive(), withoutQuorum, lease.Standing);

    /// <summary>The store as it would be if it had taken what this node knows of itself.</summary>
    public ClusterSnapshot AddTo(ClusterSnapshot snapshot)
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
        report.Drivers.Clear();
        new DriverReports(drivers).AddTo(report);
        report.WaitingHosts.Clear();
        waiting.AddTo(report);
        return snapshot with { Resources = resources, Reports = snapshot.Reports.SetItem(self.Node, report) };
    }
}
