using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Keeps this node's report in the store: which incarnation of the core acts, and which drivers it has.
/// </summary>
internal sealed class NodeReporter(
    IEnumerable<IReportSource> sources, InternalErrors errors, StateWriter writer, NodeIdentity self,
    ClaimRestorer? claims = null) : Controller
{
    // Of the report that was written last.
    private long _revision = long.MaxValue;
    private NodeReport? _written;

    /// <summary>
    /// Whether the report was taken out of the store, as a new leader does after a blackout to learn who is there; not
    /// where the node itself was taken out of the cluster.
    /// </summary>
    private bool IsForgotten(ClusterSnapshot now) => now.Revision >= _revision && !now.Reports.ContainsKey(self.Node)
        && now.Find(Object.SpecOneofCase.Node, self.Node) is not null;

    /// <summary>Whether a write that seemed to have failed was committed after all.</summary>
    private bool IsOverwritten(ClusterSnapshot now) => now.Reports.RevisionOf(self.Node) > _revision
        && now.Reports[self.Node].Incarnation == self.Incarnation;

    /// <summary>What this node says of itself now.</summary>
    public NodeReport Build()
    {
        var report = new NodeReport
        {
            Incarnation = self.Incarnation,
            CoreEpoch = self.CoreEpoch,
            Version = self.Version,
            BootId = self.BootId,
            // A core of 0.4.0 does without each feature that another core does not announce.
            Refreshes = true,
            Renames = true,
            Restarts = true,
            LimitsVoters = true,
            Rejoins = true,
            KeepsClaims = true,
            KeepsFiles = true,
            ReadsNotRunning = true,
            InternalErrors = { errors.Recent },
        };
        foreach (var source in sources)
        {
            source.AddTo(report);
        }

        return report;
    }

    public override void Watch(Triggers on)
    {
        on.While(IsForgotten).While(IsOverwritten).Change(now => now.Cluster.Tolerance);
        errors.Reported += _ => Wake();
        foreach (var source in sources)
        {
            source.Changed += Wake;
        }
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_written is null && claims is not null)
        {
            await claims.RestoreAsync(ct);
        }

        var report = Build();
        if (report.Equals(_written) && !IsForgotten(snapshot) && !IsOverwritten(snapshot))
        {
            return report.InternalErrors.Count > 0 ? InternalErrors.ShownFor / 10 : null;
        }

        // A write that arrives late must not replace a newer report: a leader relies on the watchdog that it names.
        var known = Math.Max(snapshot.Revision, _revision);
        var write = new Transaction().Put(Tables.Reports, self.Node, report)
            .If(_written is null ? [] : [Tables.Reports.NotAfter(self.Node, known)]);
        if (await writer.CommitAsync(write, ct) is not { } revision)
        {
            return RetryInterval;
        }

        _revision = revision;
        _written = report;
        // It may have been deleted again before its revision was known here.
        return TimeSpan.Zero;
    }
}
