using Microkernel.Kernel.State;
using Microkernel.Model;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>While Pacemaker may manage the same services, only the take-over lets this cluster act. Pure.</summary>
internal static class CutOverRule
{
    public static Objection? Check(ClusterSnapshot before, ClusterSnapshot after)
    {
        if (!RivalPacemaker.IsExpected(before.OfKind(Kind.Cluster)) || IsTakenOver(after))
        {
            return null;
        }

        var harms = string.Join(", ", Harms(before, after));
        return harms.Length == 0 ? null : new Objection(
            $"Pacemaker may still manage the same services, and this would {harms}. "
            + "Finish with 'mkctl migrate take-over'");
    }

    /// <summary>Whether a change is a step of a cut-over, which declares Pacemaker's services as they are.</summary>
    public static bool Adopts(ClusterSnapshot before, ClusterSnapshot after) =>
        RivalPacemaker.IsExpected(after.OfKind(Kind.Cluster)) || (IsTakenOver(after) && !IsTakenOver(before));

    /// <summary>'migrate check' tries a whole imported cluster, and sets no force.</summary>
    public static bool IsTrialOfImport(V1.ApplyRequest request, ClusterSnapshot now) =>
        request.DryRun && RivalPacemaker.IsExpected(now.OfKind(Kind.Cluster))
        && request.Objects.Any(one => one.Cluster is not null) && request.Objects.Any(one => one.Resource is not null);

    private static bool IsTakenOver(ClusterSnapshot snapshot) => snapshot.OfKind(Kind.Cluster).Any(cluster =>
        cluster.Metadata.Annotations.GetValueOrDefault(RivalPacemaker.MigrationStep) == RivalPacemaker.TakenOver);

    private static IEnumerable<string> Harms(ClusterSnapshot before, ClusterSnapshot after)
    {
        if (!RivalPacemaker.IsExpected(after.OfKind(Kind.Cluster)))
        {
            yield return "erase the record of the cut-over";
        }

        if (before.Cluster.Maintenance && !after.Cluster.Maintenance)
        {
            yield return "end the maintenance of the cluster";
        }

        if (!before.Cluster.FencingEnabled && after.Cluster.FencingEnabled)
        {
            yield return "enable fencing";
        }

        // It would be monitored again, and a monitor may act too.
        foreach (var released in before.OfKind(Kind.Resource).Where(one =>
            one.Resource.Maintenance && after.Find(Kind.Resource, one.Name()) is { Resource.Maintenance: false }))
        {
            yield return $"end the maintenance of {released.Name()}";
        }
    }
}
