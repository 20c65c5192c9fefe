using Grpc.Core;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Drills;

/// <summary>
/// Warns of a change after which the cluster no longer survives a loss that it survived at the last drill.
/// </summary>
internal sealed class DrillWarnings(DrillRouter drills, ClusterTracker tracker, TimeProvider time)
{
    /// <summary>The change is made by then: a warning is not worth a longer wait.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Returns the warning, if any.</summary>
    /// <param name="revision">Of the change; 0 for a dry run.</param>
    /// <param name="objects">What a dry run would declare.</param>
    /// <param name="deleted">What a dry run would delete.</param>
    /// <param name="scope">What the change concerns.</param>
    /// <param name="ct">Ends it early.</param>
    public async Task<IReadOnlyList<string>> FindAsync(
        long revision, IEnumerable<Object> objects, IEnumerable<ObjectReference> deleted, PreviewScope? scope,
        CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var survived = (snapshot.Drill?.Losses ?? []).Where(loss => loss.Verdict != DrillVerdict.Fails)
            .Select(loss => loss.Node).ToList();
        if (survived.Count == 0 || DrillInputs.Examiner(snapshot) is null)
        {
            return [];
        }

        using var timer = new CancellationTokenSource(WaitTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timer.Token);
        try
        {
            var request = new RunDrillRequest
            {
                Preview = true,
                Scope = scope,
                Revision = revision,
                Objects = { objects.Select(Masked) },
                Deleted = { deleted },
            };
            var report = (await drills.RunAsync(request, limit.Token)).Report;
            var lost = report.Losses.Where(loss => loss.Verdict == DrillVerdict.Fails).Select(loss => loss.Node)
                .Intersect(survived).ToList();
            List<DrillFinding> obstacles =
                [.. report.Findings.Where(finding => finding.Weight == DrillWeight.Obstacle
                    && finding.Losses.Any(lost.Contains))];
            return lost.Count == 0
                ? []
                : [$"with this change the cluster {DrillReports.Sentence(DrillWeight.Obstacle, lost, obstacles)}"];
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException)
        {
            return ["it was not checked whether the cluster still survives the loss of a host: run 'mkctl drill'"];
        }
    }

    /// <summary>A plan needs the keys of a secret, and any value for each.</summary>
    private static Object Masked(Object supposed)
    {
        var masked = Redaction.WithoutSecrets(supposed);
        foreach (var key in supposed.Secret?.Values.Keys ?? [])
        {
            masked.Secret.Values[key] = "?";
        }

        return masked;
    }
}
