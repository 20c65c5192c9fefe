using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Scheduling.Messages;

/// <summary>Reads what <see cref="PlanInputs"/> wrote, for the scheduler of today.</summary>
public static class PlanInputReader
{
    /// <summary>Returns the scheduler's input.</summary>
    /// <exception cref="FormatException">A newer version wrote it, with words that this one does not know.</exception>
    public static SchedulerInput Read(PlanInput input)
    {
        ArgumentNullException.ThrowIfNull(input);
        return new SchedulerInput
        {
            Time = input.Time.ToDateTimeOffset(),
            Quorate = input.Quorate,
            Forming = input.Forming,
            Configuration = ClusterConfiguration.FromObjects(input.Objects),
            Nodes = [.. input.Nodes.Select(Read)],
            Moves =
            [
                .. input.Moves.Select(move => new RequestedMove(
                    move.Resource, move.HasTo ? move.To : null, move.HasFrom ? move.From : null)),
            ],
            Holds = [.. input.Holds.Select(hold => new Hold(
                PlanEnumNames.Read<ActionKind>(hold.Action), hold.Node, hold.Resource, hold.Reason))],
        };
    }

    private static NodeObservation Read(PlanInputNode node) => new()
    {
        Name = node.Name,
        Id = node.Id,
        Condition = PlanEnumNames.Read<NodeCondition>(node.Condition),
        Reason = node.Reason,
        Standby = node.Standby,
        Leaving = node.Leaving,
        Maintenance = node.Maintenance,
        Witness = node.Witness,
        Unfenced = node.Unfenced,
        FenceUnderWay = node.FenceUnderWay,
        FenceRequested = node.FenceRequested,
        FencingObstacle = node.FencingObstacle,
        Avoided = node.Avoided,
        Reserved = node.Reserved,
        Attributes = node.Attributes,
        Capacity = node.Capacity,
        Resources = [.. node.Resources.Select(Read)],
    };

    private static ResourceObservation Read(PlanInputResource seen) => new()
    {
        Resource = seen.Resource,
        State = PlanEnumNames.Read<ObservedState>(seen.State),
        Digest = seen.Digest,
        FailureCount = seen.Failures,
        LastFailure = seen.LastFailure is { } failure
            ? new FailureRecord(
                PlanEnumNames.Read<Operation>(failure.Operation), failure.Time.ToDateTimeOffset(),
                PlanEnumNames.Read<FailureScope>(failure.Scope), failure.Reason)
            : null,
        Unfit = seen.HasUnfit ? seen.Unfit : null,
        Doubtful = seen.Doubtful,
        YieldsRole = seen.YieldsRole,
        LostRole = seen.LostRole,
        RoleUnknown = seen.RoleUnknown,
        MayBePromoted = seen.MayBePromoted,
        PromotionScore = seen.HasPromotionScore ? seen.PromotionScore : null,
        Utilization = seen.HasUtilizationDigest
            ? new ReportedUtilization(seen.UtilizationDigest, seen.Utilization)
            : null,
        MigratedTo = seen.HasMigratedTo ? seen.MigratedTo : null,
        LeftAt = seen.LeftAt?.ToDateTimeOffset(),
        Pending = seen.Pending == PlanEnumNames.None ? null : PlanEnumNames.Read<ActionKind>(seen.Pending),
        MigratingTo = seen.HasMigratingTo ? seen.MigratingTo : null,
        DependsOn = seen.DependsOn,
        MayNotFence = seen.MayNotFence,
        FencesAsLastResort = seen.FencesAsLastResort,
        NeverRan = seen.NeverRan,
        SinceFailedStart = seen.SinceFailedStart.Length > 0
            ? PlanEnumNames.Read<SinceFailedStart>(seen.SinceFailedStart)
            : null,
        Claimed = seen.Claimed,
        Reloadable = seen.Reloadable,
        MustRestart = seen.MustRestart,
    };
}
