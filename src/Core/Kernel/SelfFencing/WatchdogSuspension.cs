using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.SelfFencing;

/// <summary>
/// Lets a node in maintenance feed its watchdog without a grant. A leader relies on a watchdog only after a write that
/// compares the node's report. So the suspension begins when the store has a report without the watchdog and no
/// revocation, and it ends before a report names the watchdog again.
/// </summary>
internal sealed class WatchdogSuspension(GrantRenewer grants, NodeIdentity self) : Controller, IReportSource
{
    private uint _count;
    private volatile bool _isInForce;

    public event Action? Changed;

    /// <summary>Whether the report must not name the watchdog.</summary>
    public bool IsAnnounced { get; private set; }

    /// <summary>Whether nobody can be waiting for the watchdog. The watchdog's thread reads it.</summary>
    public bool IsInForce => _isInForce;

    public void AddTo(NodeReport report) => report.WatchdogSuspension = IsAnnounced ? _count : 0;

    public override void Watch(Triggers on) => on.While(now => IsAnnounced || IsWanted(now));

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var isWanted = IsWanted(snapshot);
        _isInForce = isWanted && IsAnnounced && (_isInForce || IsRecorded(snapshot));
        if (isWanted != IsAnnounced)
        {
            IsAnnounced = isWanted;
            _count++;
            Changed?.Invoke();
        }

        return Task.FromResult<TimeSpan?>(null);
    }

    private bool IsWanted(ClusterSnapshot snapshot) => grants.IsNeeded && snapshot.IsInMaintenance(self.Node)
        && !snapshot.FenceRequests.ContainsKey(self.Node) && snapshot.Arbiter.Use == ArbiterUse.Unspecified;

    private bool IsRecorded(ClusterSnapshot snapshot) => snapshot.Reports.GetValueOrDefault(self.Node) is { } report
        && report.Incarnation == self.Incarnation && report.WatchdogSuspension == _count
        && !GrantRenewer.IsRevoked(snapshot, self.Node);
}
