using Microkernel.Scheduling.Engine;
using Microkernel.V1;

namespace Microkernel.Scheduling.Internal;

/// <summary>Draws from what was seen what resources are, and what has to be done about their failures.</summary>
internal sealed class SightingJudge(Cluster cluster)
{
    private const string Remedy = "clean up when it is fixed";

    private readonly MigrationJudge _migrations = new(cluster);

    public void Judge(List<Sighting> sightings)
    {
        // A node that is fenced or empties for a failure does so for all that is there.
        foreach (var failed in sightings.Where(s => s.Failure.Counts)
            .OrderBy(s => s.Seen.Resource, StringComparer.Ordinal))
        {
            JudgeNode(failed);
        }

        // Those that ask for something come last and by name, so that the order of the input decides nothing.
        var asking = new List<Sighting>();
        foreach (var sighting in sightings)
        {
            if (sighting.AsksForAction)
            {
                asking.Add(sighting);
            }
            else
            {
                Judge(sighting);
            }
        }

        foreach (var sighting in asking.OrderBy(s => s.Seen.Resource, StringComparer.Ordinal).ThenBy(s => s.Node.Index))
        {
            Judge(sighting);
        }

        _migrations.Judge();
        CrowdedClones.Leave(cluster);
        NeededMembers.Leave(cluster);
    }

    /// <summary>Has a resource stopped and started for what happened to it on a node.</summary>
    public static void Recover(Resource resource, Node node)
    {
        resource.Failed = resource.RecoverByStop = true;
        resource.Cluster.Action(resource, Tasks.Stop, node, optional: false);
    }

    /// <summary>Has a resource left as it is.</summary>
    public static void Leave(Resource resource, Pin pin)
    {
        resource.Managed = false;
        resource.Blocked |= pin.Kind >= PinKind.Blocked;
        if (resource.Pin is null || pin.Kind > resource.Pin.Kind)
        {
            resource.Pin = pin;
        }
    }

    private void JudgeNode(Sighting failed)
    {
        var node = failed.Node;
        if (!node.Online || node.Pin is { Kind: PinKind.Joining } || !failed.Resource.Managed)
        {
            return;
        }

        var why = $"{failed.Declared.Name} {failed} there, and its on-fail is";
        if (failed is { IsBroken: true, Failure.Policy: OnFail.Fence } && NodeReader.WhyNoFencing(cluster, node) is null)
        {
            node.Suspect($"{why} fence");
        }
        else if (failed.Failure.Policy == OnFail.Standby && node.IsAvailable)
        {
            (node.Standby, node.StandbyReason) = (true, $"{why} standby");
        }
    }

    private void Judge(Sighting sighting)
    {
        var (resource, node, seen) = (sighting.Resource, sighting.Node, sighting.Seen);
        if (seen.Unfit is { } why)
        {
            Bans.Exclude(sighting, why);
        }

        if (sighting.Failure.Counts)
        {
            cluster.Recheck(sighting.Failure.ExpiresAt);
            Bans.Apply(sighting);
            if (seen.LastFailure?.Operation is FailedOperation.MigrateTo or FailedOperation.MigrateFrom)
            {
                var retryAt = FailureJudge.RetryAt(sighting.Failure, seen);
                resource.MigrationFailed |= retryAt > cluster.Options.Now;
                cluster.Recheck(retryAt);
            }
        }

        if (seen.PromotionScore is { } score)
        {
            node.Attributes[$"master-{seen.Resource}"] = Model.Scores.Format(score);
        }

        if (seen.Pending == ActionKind.MigrateFrom)
        {
            _migrations.Arriving(sighting);
        }
        else if (sighting.IsActive)
        {
            TakeActive(sighting);
        }
        else if (seen.Pending == ActionKind.Probe)
        {
            cluster.Pending.Add(new PendingTask(resource, Tasks.Monitor, node));
        }
    }

    private void TakeActive(Sighting sighting)
    {
        var (resource, node, seen) = (sighting.Resource, sighting.Node, sighting.Seen);
        if (node.Pin is { Kind: PinKind.Lost } && resource.Settings.Requires < Requires.Fencing)
        {
            // Its operator said that it may run twice.
            return;
        }

        if (node.Unclean && !sighting.Declared.Managed)
        {
            // The fencing stops it, and nobody starts it again.
            return;
        }

        if (seen.Doubtful && sighting.IsBroken && IsWellElsewhere(sighting))
        {
            // It is stopped where nobody could tell, and runs on where it does.
            resource.Doubt = "a probe there could not find out whether it is active"
                + (seen.LastFailure is { Reason.Length: > 0 } failure ? $" ({failure.Reason})" : "");
            resource.DanglingMigrations.Add(node);
            return;
        }

        resource.Role = sighting.Role > resource.Role ? sighting.Role : resource.Role;
        resource.Failure = sighting.IsBroken ? sighting.ToString() : resource.Failure;
        if (FailureJudge.IsOfOldDefinition(sighting.Declared, seen))
        {
            var changed = resource.ChangedOn;
            changed.Add(node.Index);
            resource.ChangedOn = changed;
        }

        if (PinOf(sighting) is { } pin)
        {
            Leave(resource, pin);
        }

        if (seen is { MigratedTo.Length: > 0, State: ObservedState.Started })
        {
            _migrations.Leaving(sighting);
            return;
        }

        Activity.Add(resource, node);
        if (resource.Managed && !node.Unclean)
        {
            Act(sighting);
        }
    }

    private static bool IsWellElsewhere(Sighting sighting) =>
        sighting is { Resource: { Managed: true, Failed: false, Top.IsClone: false, RunningOn: [{ Online: true, Unclean: false }] } }
        && sighting.Node is { Online: true, Unclean: false, Pin: null };

    private void Act(Sighting sighting)
    {
        var (resource, node) = (sighting.Resource, sighting.Node);
        if (sighting is { IsBroken: true, Failure.Policy: OnFail.Demote, Role: ResourceRole.Promoted })
        {
            resource.Failed = true;
            cluster.Action(resource, Tasks.Demote, node, optional: false);
        }
        else if (sighting.IsBroken || sighting.Seen.Pending == ActionKind.Stop)
        {
            Recover(resource, node);
            if (sighting.Seen is { State: ObservedState.Failed, LastFailure.Operation: FailedOperation.Demote })
            {
                // It would fail again and again. To stop ends it whatever its role, and what that leads to is declared.
                cluster.Action(resource, Tasks.Demote, node).Pseudo = true;
            }
        }

        var task = sighting.Seen.Pending switch
        {
            ActionKind.Start => Tasks.Start,
            ActionKind.Stop => Tasks.Stop,
            ActionKind.Promote => Tasks.Promote,
            ActionKind.Demote => Tasks.Demote,
            ActionKind.MigrateTo => Tasks.MigrateTo,
            _ => null,
        };
        if (task is not null)
        {
            resource.StartPending |= task == Tasks.Start;
            cluster.Pending.Add(new PendingTask(resource, task, node));
        }

        if (task == Tasks.Demote)
        {
            resource.Failed = true;
            cluster.Action(resource, Tasks.Demote, node, optional: false);
        }
    }

    private Pin? PinOf(Sighting sighting)
    {
        var node = sighting.Node;
        if (node.Unclean)
        {
            return null;
        }

        if (node.Pin is { Kind: PinKind.Lost } lost)
        {
            return lost;
        }

        if (node.Pin is not { Kind: PinKind.Joining } && sighting is { IsBroken: true, Failure.Counts: true }
            && WhyBlocked(sighting) is { } why)
        {
            return new Pin(PinKind.Blocked, $"it {sighting} on {node.Name}; {why}");
        }

        return node.Pin ?? (sighting.Resource.Managed ? null : new Pin(PinKind.Unmanaged,
            cluster.Options.Maintenance ? "the cluster is in maintenance" : "it is not managed"));
    }

    private string? WhyBlocked(Sighting sighting)
    {
        if (sighting.Failure.Policy == OnFail.Fence)
        {
            return $"node {sighting.Node.Name} should be fenced, but "
                + $"{NodeReader.WhyNoFencing(cluster, sighting.Node) ?? "it is not managed"}; {Remedy}";
        }

        return sighting.Failure.Policy == OnFail.Block ? $"its on-fail is block; {Remedy}"
            : sighting.Seen.State == ObservedState.StopFailed ? $"it is not tried again by itself; {Remedy}" : null;
    }
}
