using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Records when a resource has run and when it has failed to start, by which a retry is told from a failover. Pure.
/// </summary>
internal static class StartHistory
{
    /// <summary>So many short runs in a row are a crash loop. systemd allows as many.</summary>
    private const int ShortRunsMax = 5;

    /// <summary>A script reports success as soon as it has forked. A daemon that ends so soon has not run.</summary>
    private static readonly TimeSpan ShortestRun = TimeSpan.FromSeconds(3);

    public static bool HasJustStarted(ResourceRecord record, DateTimeOffset now) =>
        !record.Found && now - record.Since?.ToDateTimeOffset() < ShortestRun;

    /// <summary>Notes the end of a run, if the step between two records is one.</summary>
    public static void NoteRun(ResourceRecord before, ResourceRecord next, ActionContext context)
    {
        if (before.State == RecordedState.Started && next.State != RecordedState.Started
            && !HasJustStarted(before, context.Now))
        {
            next.RanRevision = context.Revision;
            next.ShortRuns = 0;
            next.EndedByCheck = false;
        }
    }

    public static void NoteShortRun(ResourceRecord record, ActionContext context)
    {
        record.NeverRan = true;
        if (++record.ShortRuns >= ShortRunsMax)
        {
            record.FailedStartRevision = context.Revision;
        }
    }

    /// <summary>Whether it is in a crash loop for which nothing is declared. That counts as one failed start.</summary>
    public static bool IsCrashLoop(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        record.ShortRuns >= ShortRunsMax && FailureCounts.LastOperation(record) == V1.Operation.Monitor
        && snapshot.Find(Kind.Cluster, Defaults.ClusterName) is not { Cluster.StartFailureIsFatal: true }
        && snapshot.DeclarationOf(at.Resource)?.Resource is { MigrationThreshold: 0 } spec
        && spec.Operations.All(one => one.OnFail == V1.OnFail.Unspecified || one.Operation == V1.Operation.Stop);

    /// <summary>Whether its last run in the cluster was here, and was ended because its check failed.</summary>
    public static bool FollowsCheck(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        record.EndedByCheck && !snapshot.Members.Keys.Where(node => node != at.Node)
            .Select(node => snapshot.Resources.GetValueOrDefault(at with { Node = node }))
            .Any(other => other?.State == RecordedState.Started || other?.RanRevision > record.RanRevision);

    public static SinceFailedStart? Since(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        if (record.FailedStartRevision == 0)
        {
            return null;
        }

        if (HasRunSince(record))
        {
            return SinceFailedStart.RanHere;
        }

        if (snapshot.Members.Keys.Select(node => snapshot.Resources.GetValueOrDefault(at with { Node = node }))
            .Any(HasRunSince))
        {
            return SinceFailedStart.RanElsewhere;
        }

        return record.LastFailure is null && FailureCounts.TimeoutOf(snapshot, at.Resource) is null
            ? SinceFailedStart.Rebooted
            : null;

        bool HasRunSince(ResourceRecord? other) =>
            other?.State == RecordedState.Started || other?.RanRevision > record.FailedStartRevision;
    }
}
