using Google.Protobuf.WellKnownTypes;
using Microkernel.Scheduling.Observation;
using Microkernel.V1;

namespace Microkernel.Scheduling.Messages;

/// <summary>Serializes all inputs of a plan, so that it can be computed again.</summary>
public static class PlanInputs
{
    /// <summary>Writes the input of a plan.</summary>
    /// <param name="input">The input.</param>
    /// <param name="objects">What is declared; secrets and files are left out, since no plan depends on what is in
    /// them.</param>
    public static PlanInput Write(SchedulerInput input, IEnumerable<V1.Object> objects)
    {
        ArgumentNullException.ThrowIfNull(input);
        // A resource is stopped on nearly all nodes, which share one message for that.
        var last = new Dictionary<string, (ResourceObservation Seen, PlanInputResource Written)>();
        return new PlanInput
        {
            Time = input.Time.ToTimestamp(),
            Quorate = input.Quorate,
            Forming = input.Forming,
            Objects = { objects.Where(
                item => item.SpecCase is not (V1.Object.SpecOneofCase.Secret or V1.Object.SpecOneofCase.Alert
                    or V1.Object.SpecOneofCase.File)) },
            Nodes = { input.Nodes.Select(node => Write(node, Share)) },
            Moves = { input.Moves.Select(Write) },
            Holds =
            {
                input.Holds.Select(hold => new PlanInputHold
                {
                    Action = PlanEnumNames.Write(hold.Kind), Node = hold.Node, Resource = hold.Resource,
                    Reason = hold.Reason,
                }),
            },
        };

        PlanInputResource Share(ResourceObservation seen)
        {
            if (!last.TryGetValue(seen.Resource, out var known) || known.Seen != seen)
            {
                known = (seen, Write(seen));
                last[seen.Resource] = known;
            }

            return known.Written;
        }
    }

    private static PlanInputNode Write(NodeObservation node, Func<ResourceObservation, PlanInputResource> of) => new()
    {
        Name = node.Name,
        Id = node.Id,
        Condition = PlanEnumNames.Write(node.Condition),
        Reason = node.Reason,
        Standby = node.Standby,
        Leaving = node.Leaving,
        Maintenance = node.Maintenance,
        Witness = node.Witness,
        Unfenced = node.Unfenced,
        FenceUnderWay = node.FenceUnderWay,
        FenceRequested = node.FenceRequested,
        FencingObstacle = node.FencingObstacle,
        Avoided = { node.Avoided.ToDictionary() },
        Reserved = { node.Reserved.ToDictionary() },
        Attributes = { node.Attributes.ToDictionary() },
        Capacity = { node.Capacity.ToDictionary() },
        Resources = { node.Resources.Select(of) },
    };

    private static PlanInputResource Write(ResourceObservation seen)
    {
        var written = new PlanInputResource
        {
            Resource = seen.Resource,
            State = PlanEnumNames.Write(seen.State),
            Digest = seen.Digest,
            Failures = seen.FailureCount,
            LastFailure = seen.LastFailure is { } failure ? Write(failure) : null,
            Doubtful = seen.Doubtful,
            YieldsRole = seen.YieldsRole,
            LostRole = seen.LostRole,
            RoleUnknown = seen.RoleUnknown,
            MayBePromoted = seen.MayBePromoted,
            LeftAt = seen.LeftAt?.ToTimestamp(),
            Pending = seen.Pending is { } pending ? PlanEnumNames.Write(pending) : PlanEnumNames.None,
            DependsOn = { seen.DependsOn },
            MayNotFence = seen.MayNotFence,
            FencesAsLastResort = seen.FencesAsLastResort,
            NeverRan = seen.NeverRan,
            SinceFailedStart = seen.SinceFailedStart is { } since ? PlanEnumNames.Write(since) : "",
            Claimed = seen.Claimed,
            Reloadable = seen.Reloadable,
            MustRestart = seen.MustRestart,
        };
        if (seen.MigratingTo is { } destination)
        {
            written.MigratingTo = destination;
        }

        if (seen.Unfit is { } unfit)
        {
            written.Unfit = unfit;
        }

        if (seen.PromotionScore is { } score)
        {
            written.PromotionScore = score;
        }

        if (seen.MigratedTo is { } node)
        {
            written.MigratedTo = node;
        }

        if (seen.Utilization is not { } utilization)
        {
            return written;
        }

        written.UtilizationDigest = utilization.Digest;
        written.Utilization.Add(utilization.Amounts.ToDictionary());
        return written;
    }

    private static PlanInputFailure Write(FailureRecord failure) => new()
    {
        Operation = PlanEnumNames.Write(failure.Operation),
        Time = failure.Time.ToTimestamp(),
        Scope = PlanEnumNames.Write(failure.Scope),
        Reason = failure.Reason,
    };

    private static PlanInputMove Write(RequestedMove move)
    {
        var written = new PlanInputMove { Resource = move.Resource };
        if (move.To is { } to)
        {
            written.To = to;
        }

        if (move.AwayFrom is { } from)
        {
            written.From = from;
        }

        return written;
    }
}
