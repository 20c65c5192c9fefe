using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Scheduling.Reporting;

/// <summary>Puts reasons into words. "It" is the resource that is spoken of.</summary>
internal static class ReasonText
{
    public static string Of(Reason r) => OfCluster(r) ?? OfDeclared(r) ?? OfFailure(r) ?? OfOthers(r) ?? OfPlan(r);

    public static string Of(Operation failed) => failed switch
    {
        Operation.Monitor => "failed",
        Operation.Start => "failed to start",
        Operation.Stop => "failed to stop",
        Operation.Promote => "could not be promoted",
        Operation.Demote => "could not be demoted",
        _ => "could not be migrated live",
    };

    private static string? OfCluster(Reason r) => r.Kind switch
    {
        ReasonKind.FencingOff => "fencing is off",
        ReasonKind.ClusterInMaintenance => "the cluster is in maintenance",
        ReasonKind.Forming => "the cluster still waits for its members",
        ReasonKind.NoQuorum => "there is no quorum",
        ReasonKind.NoQuorumPolicy => $"there is no quorum, and the policy is to {r.Text}",
        ReasonKind.AllStopped => "the cluster is set to stop all resources",
        ReasonKind.NodeIsWitness => $"{r.Node} is a witness",
        ReasonKind.NodeOffline => $"{r.Node} is offline",
        ReasonKind.NodeToBeFenced => $"{r.Node} is to be fenced",
        ReasonKind.NodeLost => $"{r.Node} is lost",
        ReasonKind.NodeNotMet => $"{r.Node} has not been seen since the cluster formed",
        ReasonKind.NodeJoining => $"{r.Node} has yet to be probed",
        ReasonKind.NodeInMaintenance => $"{r.Node} is in maintenance",
        ReasonKind.NodeLeaving => $"{r.Node} is leaving",
        ReasonKind.NodeInStandby => $"{r.Node} is in standby",
        ReasonKind.HealthAttribute => $"its attribute {r.Text}",
        ReasonKind.NodeNotUnfenced => $"{r.Node} has not been unfenced yet",
        ReasonKind.NodeMayRunAnything => r.Text.Length > 0 ? r.Text : $"node {r.Node} is lost and may run anything",
        ReasonKind.MayRunOnLost => $"it may still run on {r.Node}, which is lost and not fenced",
        ReasonKind.MayRunOnUnmet => $"it may still run on {r.Node}, which has not been seen since the cluster formed",
        _ => null,
    };

    private static string? OfDeclared(Reason r) => r.Kind switch
    {
        ReasonKind.Disabled => "its target role is Stopped",
        ReasonKind.GroupDisabled => $"the target role of group {r.Resource} is Stopped",
        ReasonKind.StaysUnpromoted => "its target role is Unpromoted",
        ReasonKind.NotPromotable => "it is not declared promotable",
        ReasonKind.Orphan => "it is not declared any more",
        ReasonKind.Unmanaged => "it is not managed",
        ReasonKind.DefinitionChanged => "its definition has changed",
        ReasonKind.Reloadable => "its parameters changed, and its agent takes them without a restart",
        ReasonKind.Location => $"location {r.Constraint} rules out {r.Node}",
        ReasonKind.BelowZero => $"its constraints keep it off {r.Node}",
        ReasonKind.Unhealthy => $"{r.Node} is not healthy",
        ReasonKind.NotOptedIn => $"no location allows {r.Node}, and the cluster is not symmetric",
        ReasonKind.NotDiscovered => $"{r.Node} is not among the nodes of its exclusive discovery",
        ReasonKind.NoCapacity => $"{r.Node} does not say how much {r.Text} it has",
        ReasonKind.Reserved => $"it is reserved for {r.Node} until the maintenance of that node ends",
        ReasonKind.MigrationFailed =>
            $"its live migration failed, so it stays on {r.Node} until the next try; a restart moves it at once",
        ReasonKind.Locked => $"it waits for {r.Node}, which left gracefully",
        ReasonKind.NoPromotionScore => $"its agent has not reported it ready for promotion on {r.Node}",
        ReasonKind.PromotionBelowZero => $"its agent or a constraint rules out a promotion on {r.Node}",
        _ => null,
    };

    private static string? OfFailure(Reason r) => r.Kind switch
    {
        ReasonKind.Failed => $"it {r.Text} on {r.Node}",
        ReasonKind.Doubtful => $"a probe on {r.Node} could not find out whether it is active",
        ReasonKind.FailureFences => $"{r.Resource} {r.Text} there, and its on-fail is fence",
        ReasonKind.FailureCausesStandby => $"{r.Resource} failed on {r.Node}, and its on-fail is standby",
        ReasonKind.FailureStops => $"it failed on {r.Node}, and its on-fail is stop",
        ReasonKind.FailureBlocks => $"it {r.Text} on {r.Node}; "
            + (r.Cause is null ? "its on-fail is block" : $"node {r.Node} is not fenced, because {r.Cause}")
            + (r.Cause?.Kind == ReasonKind.HasCostANode
                ? $"; when it is fixed: mkctl cleanup {r.Cause.Resource}"
                : "; clean up when it is fixed"),
        ReasonKind.LastResort => $"{r.Resource} failed to stop there, and can then start on another node",
        ReasonKind.DrainedForFencing => $"{r.Node} is about to be fenced, because {r.Resource} failed to stop there",
        ReasonKind.DrainComesFirst => "its other services move away first",
        ReasonKind.NoTakeover => $"no other node could take {r.Resource} over",
        ReasonKind.CannotBeFenced => r.Text,
        ReasonKind.NoGain => "that would not bring the resource back on another node",
        ReasonKind.NotWantedElsewhere => "the resource is not to run anywhere else",
        ReasonKind.NeverRan => "the resource has not been seen running there",
        ReasonKind.StopRefused => "its agent refuses to act, which a fencing would not change",
        ReasonKind.HasCostANode => $"a failed stop of {r.Resource} has cost one node already",
        ReasonKind.FailedAndPinned => $"it may have failed on {r.Node}, and is unmanaged or blocked there",
        ReasonKind.Unfit => r.Text.Contains(r.Node, StringComparison.Ordinal) ? r.Text : $"on {r.Node}, {r.Text}",
        ReasonKind.Threshold =>
            $"it failed {CountText.Times((int)r.Number)} on {r.Node}, and its migration threshold is {r.Other}",
        ReasonKind.FailedHardOnNode => $"it failed on {r.Node} in a way that retrying will not fix",
        ReasonKind.FailedFatally =>
            $"it failed on {r.Node} in a way that no other node will fix; correct its definition or clean up",
        ReasonKind.StartFailureIsFatal =>
            $"it failed to start on {r.Node}, which startFailureIsFatal bans until a cleanup",
        ReasonKind.StartRetriedLater => $"it failed to start on {r.Node} and is tried there again after {Time(r)}",
        ReasonKind.PromotionRetriedLater =>
            $"it could not be promoted on {r.Node} and is tried there again after {Time(r)}",
        ReasonKind.ActiveTwice => $"it is active on more than one node: {r.Text}",
        ReasonKind.MigrationInterrupted => "its live migration was interrupted, so all copies are stopped",
        _ => null,
    };

    private static string? OfOthers(Reason r) => r.Kind switch
    {
        ReasonKind.UnmanagedOrBlocked => $"no action is taken on it: {r.Cause}",
        ReasonKind.RequiredByPinned => $"{r.Resource}, which needs it, is unmanaged or blocked ({r.Constraint})",
        ReasonKind.PinnedFollower =>
            $"{r.Resource} must be with it and is unmanaged or blocked on a node other than {r.Node} ({r.Constraint})",
        ReasonKind.RetryWouldInterrupt =>
            $"it has failed on {r.Node}, and another try there would interrupt what runs; clean up to allow it",
        ReasonKind.NeedsBroken =>
            $"it cannot start on {r.Node} without {r.Resource}, which may have failed and is unmanaged or blocked ({r.Constraint})",
        ReasonKind.Apart =>
            $"it must not be with {r.Resource}, which is {(r.InRole ? "promoted " : "")}on {r.Node} ({r.Constraint})",
        ReasonKind.LeaderNowhere =>
            $"it must be with {r.Resource}, which {(r.InRole ? "is promoted" : "runs")} nowhere ({r.Constraint})",
        ReasonKind.LeaderElsewhere =>
            $"it must be with {r.Resource}, which is {(r.InRole ? "promoted " : "")}on {r.Text} and not on {r.Node} ({r.Constraint})",
        ReasonKind.FirstNowhere when r.Number > 1 =>
            $"it needs {r.Number} instances of {r.Resource}, and fewer can run ({r.Constraint})",
        ReasonKind.FirstNowhere =>
            $"it needs {r.Resource}, which {(r.InRole ? "is promoted" : "runs")} nowhere ({r.Constraint})",
        ReasonKind.FirstNotThere =>
            $"it needs {r.Resource}, which {(r.InRole ? "is not promoted" : "does not run")} on {r.Node} ({r.Constraint})",
        ReasonKind.NeedEachOther =>
            $"it and {r.Resource} need each other, and there is no place for both ({r.Constraint})",
        ReasonKind.FirstInterrupted => $"it needs {r.Resource}, which {r.Text} ({r.Constraint})",
        ReasonKind.ColocatedIsBanned =>
            $"{r.Resource} must be with it and cannot be on {r.Node}" + (r.Cause is null ? "" : $", as {r.Cause}"),
        ReasonKind.AnotherInstance => $"another instance is on {r.Node}",
        ReasonKind.TooMany => $"the clone allows at most {r.Number}{(r.InRole ? " promoted" : "")}",
        ReasonKind.NoRoom => $"{r.Node} has no room for {r.Number} {r.Text} (free: {r.Other})",
        ReasonKind.DoesNotRunThere => $"{r.Resource} does not run on {r.Node}",
        ReasonKind.OthersComeFirst => $"on {r.Node} it would displace a resource that has precedence",
        ReasonKind.NoNode => r.Causes.Count == 0
            ? "there is no node that could run it"
            : $"no node can run it: {string.Join("; ", r.Causes)}",
        ReasonKind.NoNodeToPromote => string.Join("; ", r.Causes),
        _ => null,
    };

    private static string OfPlan(Reason r) => r.Kind switch
    {
        ReasonKind.OnlyNode => "no other node can run it",
        ReasonKind.Follows => $"it must be with {r.Resource} ({r.Constraint})",
        ReasonKind.Stays => "it runs there, and no other node is better",
        ReasonKind.WasPlaced => "it was placed there before, and no other node is better",
        ReasonKind.IsBest => "no other node is better",
        ReasonKind.NotPromoted => $"{r.Text}; it is promoted nowhere: {r.Cause}",
        ReasonKind.MovesTo => $"it moves to {r.Node}: {r.Cause}",
        ReasonKind.RoleMoves => $"the promoted role moves to {r.Node}: {r.Cause}",
        ReasonKind.ScoreIsHigher => $"it prefers that node to {r.Node}",
        ReasonKind.BetterForOthers => "that is better for the resources that it is placed with",
        ReasonKind.MigratesElsewhere => $"it is being migrated to another node than {r.Node}",
        ReasonKind.MovedByOperator => $"an operator asked to move it away from {r.Node}",
        ReasonKind.RestartedByOperator => "its restart was requested",
        ReasonKind.CloneHasNoPlace => "it is a clone, and has no one place",
        ReasonKind.NoSuchNode => "there is no such node",
        ReasonKind.WouldStop => $"{r.Resource} could not run then" + (r.Cause is null ? "" : $", as {r.Cause}"),
        ReasonKind.WouldGoBack => $"it would go back at once, as it prefers {r.Node} to {r.Text}; change its locations",
        ReasonKind.AlreadyUnderWay => "it is already under way",
        ReasonKind.NotKnown => $"it is not known whether it is active on {r.Node}",
        ReasonKind.Wanted => "it should be running and is not",
        ReasonKind.Restarted => "it was stopped to be started again",
        ReasonKind.MovesFrom => $"it moves from {r.Node}",
        ReasonKind.RanOnFenced => $"it ran on {r.Node}, which is fenced",
        ReasonKind.BestToPromote => "it is the best to promote",
        ReasonKind.MigratesLive =>
            $"it moves from {r.Node} to {r.Text} and keeps running" + (r.Cause is null ? "" : $": {r.Cause}"),
        ReasonKind.Migrated => $"it was migrated live to {r.Node}",
        ReasonKind.WaitsFor => $"it waits for {r.Resource}, which is held up: {r.Cause}",
        ReasonKind.Cycle => $"it and {r.Resource} wait for each other; change their order constraints",
        ReasonKind.Held => r.Text,
        ReasonKind.LocationScore => $"location {r.Constraint}",
        ReasonKind.Health => $"the health of {r.Node}",
        ReasonKind.Stickiness => "it runs there (stickiness)",
        ReasonKind.EarlierPlace => "it was placed there before (stickiness)",
        ReasonKind.PromotionScore => $"{r.Resource} is promoted on {r.Node}",
        ReasonKind.PreferenceScore => $"{r.Resource} is with {r.Text} ({r.Constraint})",
        ReasonKind.ScoreOfOther => $"{r.Resource} is on {r.Node}",
        _ => throw new ArgumentOutOfRangeException(nameof(r), r.Kind, "The reason has no words."),
    };

    private static string Time(Reason r) => r.Time.UtcDateTime.ToString("HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
