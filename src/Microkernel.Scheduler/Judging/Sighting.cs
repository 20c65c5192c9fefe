using Microkernel.Scheduling.Engine;
using Microkernel.V1;

namespace Microkernel.Scheduling.Internal;

/// <summary>A resource on a node where there is something to say of it.</summary>
internal sealed class Sighting
{
    public Sighting(Resource resource, Node node, ResourceObservation seen, DeclaredResource declared)
    {
        (Resource, Node, Seen, Declared) = (resource, node, seen, declared);
        Failure = FailureJudge.Judge(declared, seen, resource.Cluster.Options.Now);

        // One that was demoted for its failure is well again.
        var isMended = Failure.Policy == OnFail.Demote && !seen.MayBePromoted;
        IsBroken = seen.State == ObservedState.StopFailed
            || (seen.State == ObservedState.Failed && Failure.Policy != OnFail.Ignore && !isMended);
    }

    public Resource Resource { get; }

    public Node Node { get; }

    public ResourceObservation Seen { get; }

    public DeclaredResource Declared { get; }

    /// <summary>Gets what its failure means now.</summary>
    public FailureVerdict Failure { get; }

    /// <summary>Gets whether it has to be stopped, or demoted, before it can be well again.</summary>
    public bool IsBroken { get; }

    /// <summary>Gets whether something has to be done for what was seen, or is under way.</summary>
    public bool AsksForAction => IsBroken || Seen.Pending is not null || Seen.MigratedTo is not null;

    /// <summary>Gets whether it is or may be active there.</summary>
    public bool IsActive => MayBeActive(Seen);

    /// <summary>Gets what it is there.</summary>
    public ResourceRole Role => Seen.State == ObservedState.Promoted || Seen.Pending == ActionKind.Promote
        || (Seen.MayBePromoted && Resource.Top.IsPromotable) ? ResourceRole.Promoted
        : Resource.Top.IsPromotable ? ResourceRole.Unpromoted : ResourceRole.Started;

    /// <summary>Tells whether an observation says that something is or may be active.</summary>
    public static bool MayBeActive(ResourceObservation seen) =>
        seen.State is ObservedState.Started or ObservedState.Promoted or ObservedState.Failed or ObservedState.StopFailed
        || seen.Pending is ActionKind.Start or ActionKind.Stop or ActionKind.Promote
            or ActionKind.Demote or ActionKind.MigrateTo;

    /// <summary>Says what failed, as "failed to start (no such file)".</summary>
    public override string ToString()
    {
        var what = Seen.State == ObservedState.StopFailed ? "failed to stop" : Seen.LastFailure?.Operation switch
        {
            FailedOperation.Start => "failed to start",
            FailedOperation.Stop => "failed to stop",
            FailedOperation.Promote => "could not be promoted",
            FailedOperation.Demote => "could not be demoted",
            FailedOperation.MigrateTo or FailedOperation.MigrateFrom => "could not be migrated live",
            _ => "failed",
        };
        return Seen.LastFailure is { Reason.Length: > 0 } failure ? $"{what} ({failure.Reason})" : what;
    }
}
