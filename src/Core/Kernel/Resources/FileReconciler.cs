using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>Keeps all Files in place on this host: at each change of the objects, and every ten seconds.</summary>
internal sealed class FileReconciler(
    LocalFiles files, LocalResources local, ResourceWorkers workers, DriverRegistry drivers, IQuorum quorum,
    NodeIdentity self) : Controller(minInterval: TimeSpan.FromMilliseconds(500))
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Only leftovers are pruned then, which takes the parameters of all resources.</summary>
    private static readonly TimeSpan IntervalWithoutFiles = TimeSpan.FromMinutes(2);

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(5);

    public override void Watch(Triggers on)
    {
        on.Change(now => (now.ObjectsRevision, now.HasReportOf(self))).Quorum();
        drivers.Changed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // Without a quorum nobody can change a File, so a repair by hand must be left alone.
        if (!quorum.HasQuorum || !snapshot.HasReportOf(self) || !snapshot.RunsResources(self.Node)
            || snapshot.IsInMaintenance(self.Node) || !files.IsSettled)
        {
            return Interval;
        }

        foreach (var file in snapshot.OfKind(Object.SpecOneofCase.File))
        {
            await files.PutAsync([file], ct);
            if (files.TakeArrival(file.Name(), out var wasMissing))
            {
                foreach (var worker in workers.All.Where(worker => snapshot.FilesOf(worker.Name).Contains(file)))
                {
                    worker.Reprobe(evenIfFit: wasMissing);
                }
            }
        }

        foreach (var worker in workers.All)
        {
            worker.ForgetFailuresOfEarlierFiles();
        }

        await files.PruneAsync(local.MaybeActive().SelectMany(active => active.Record.Parameters.Values), ct);
        return snapshot.OfKind(Object.SpecOneofCase.File).Any() || !snapshot.EarlierFiles.IsEmpty
            ? Interval
            : IntervalWithoutFiles;
    }
}
