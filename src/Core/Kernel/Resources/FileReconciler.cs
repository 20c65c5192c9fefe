using System.Collections.Concurrent;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Keeps all Files in place on this host: at each change of the configuration, and every ten seconds.
/// </summary>
internal sealed partial class FileReconciler(
    LocalFiles files, LocalResources local, FailureCleaner cleaner, DriverRegistry drivers, ClusterTracker tracker,
    StateWriter writer, IQuorum quorum, NodeIdentity self, TimeProvider time, ILogger<FileReconciler> logger)
    : RetryingService(time, Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Signal _signal = new(rest: TimeSpan.FromMilliseconds(500));
    private readonly ConcurrentDictionary<string, bool> _written = new();
    private long _seenRevision = -1;

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        files.Written += name => _written[name] = true;
        drivers.Changed += _signal.Set;
        tracker.Changed += () =>
        {
            if (tracker.Current.ObjectsRevision != Volatile.Read(ref _seenRevision))
            {
                _signal.Set();
            }
        };
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await _signal.WaitAsync(Interval, Time, ct);
        var snapshot = tracker.Current;
        // Without a quorum nobody can change a File, so a repair by hand must be left alone.
        if (!quorum.HasQuorum || snapshot.Reports.GetValueOrDefault(self.Node)?.Incarnation != self.Incarnation)
        {
            return;
        }

        Volatile.Write(ref _seenRevision, snapshot.ObjectsRevision);
        if (!snapshot.RunsResources(self.Node) || snapshot.IsInMaintenance(self.Node) || !files.IsSettled)
        {
            return;
        }

        foreach (var file in snapshot.OfKind(Object.SpecOneofCase.File))
        {
            var wasMissing = files.LastError([file]) is not null;
            if (await files.PutAsync([file], ct) is null && wasMissing)
            {
                // Without the file, a probe may have missed what runs here.
                await writer.TryAsync([], Refreshes.Writes([Refreshes.All with { Node = self.Node }]), ct);
            }
        }

        ProbeAgain(snapshot);
        await files.PruneAsync(local.MaybeActive().SelectMany(active => active.Record.Parameters.Values), ct);
    }

    protected override void Report(Exception failure) => LogNotKept(logger, failure.Message);

    /// <summary>What could not run here may have lacked no more than its file.</summary>
    private void ProbeAgain(ClusterSnapshot snapshot)
    {
        var written = _written.Keys.Where(name => _written.TryRemove(name, out _)).ToHashSet();
        foreach (var (resource, record) in local.All())
        {
            if (record.Incarnation == self.Incarnation && ResourceOutcome.WhyUnfit(record) is { } reason &&
                snapshot.FilesOf(resource) is var needed && files.LastError(needed) is null &&
                (reason.StartsWith("File/", StringComparison.Ordinal)
                    || needed.Any(file => written.Contains(file.Name()))))
            {
                cleaner.RetryUnfit(resource);
            }
        }
    }

    [LoggerMessage(2300, LogLevel.Warning, "Files were not checked: {Reason}", EventName = "FilesNotChecked")]
    private static partial void LogNotKept(ILogger logger, string reason);
}
