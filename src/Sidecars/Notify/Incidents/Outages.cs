using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Phase = Microkernel.Notify.V1.Incident.Types.Phase;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Finds which resources an incident took down, and for how long. Pure. An outage without a beginning of its own began
/// with the incident's loss.
/// </summary>
internal static class Outages
{
    public const int Max = 200;

    /// <summary>Takes a warning or critical event of an incident.</summary>
    public static void TakeCause(Incident incident, Event cause)
    {
        incident.Settled &= cause.Code != "NodeLost";
        switch (cause.Code)
        {
            case "NodeSilent" or "NodeLost" or "FencingStarted" or "QuorumLost":
                Losses.Take(incident, cause.Moment);
                break;
            case HostRestarts.Code:
                incident.HasLoss = true;
                break;
            case "MonitorFailed" or "CheckFailed":
                Begin(incident, cause.About.Name, cause.Moment);
                break;
            case "OperationFailed" when cause.Operation is "start" or "promote":
                Begin(incident, cause.About.Name, incident.HasLoss ? null : cause.Time);
                break;
        }
    }

    /// <summary>Takes any other event: stops begin outages, starts and promotions end them.</summary>
    public static void TakeOperation(NotifyState state, Event happened, GetStatusResponse status)
    {
        if (happened.Code is not ("OperationStarted" or "OperationSucceeded" or "CheckPassed")
            || status.Resources.FirstOrDefault(resource => resource.Name == happened.About.Name) is not { } resource)
        {
            return;
        }

        var operation = happened.Operation;
        var ends = happened.Resumes(resource);
        if (!ends && !(happened.Code == "OperationStarted" && operation is "stop" or "demote"))
        {
            return;
        }

        // Instances of a clone come and go with their nodes while the others serve.
        var isService = !resource.Disabled && resource.HasClients()
            && (!resource.Cloned || operation is "promote" or "demote");
        foreach (var incident in state.Incidents.Where(incident => incident.Phase != Phase.Over))
        {
            var last = incident.Facts.Outages.LastOrDefault(outage => outage.Resource == resource.Name);
            var isConsequence = isService && IsAcute(incident) && !IsNewer(resource, incident)
                && (incident.HasLoss || incident.Facts.Outages.Count > 0)
                && !Losses.IsSuperseded(state, incident, happened.Time);
            if (ends)
            {
                if (last is null && isConsequence && incident.HasLoss)
                {
                    last = Begin(incident, resource.Name, EarlierLoss(incident, happened.Time));
                }
                else if (last is null && isConsequence && state.Interrupted.TryGetValue(resource.Name, out var stopped))
                {
                    last = Begin(incident, resource.Name, stopped);
                }

                // The start of a replica does not bring the primary back.
                if (last is { Until: null } && (operation == "promote" || !resource.Promotable || !IsDown(resource)))
                {
                    (last.Until, last.Node) = (happened.Moment, happened.Node);
                    incident.ReportedDown.Remove(resource.Name);
                }
            }
            // A node without quorum records its stops afterwards.
            else if (last is { Since: null } && (last.Until is null || happened.Time < last.Until))
            {
                if (IsForLostQuorum(happened))
                {
                    last.Since = happened.Time;
                }
            }
            else if (isConsequence)
            {
                Begin(incident, resource.Name, happened.Time);
            }
        }
    }

    /// <summary>Holds the outages against the status before they are reported.</summary>
    /// <param name="incident">The incident.</param>
    /// <param name="status">The status now.</param>
    /// <param name="isOfOther">Whether a resource that is down is so for another reason.</param>
    public static void Settle(Incident incident, GetStatusResponse status, Func<string, bool> isOfOther)
    {
        if (!status.Quorate)
        {
            return;
        }

        var resources = status.Resources.ToLookup(resource => resource.Name);
        foreach (var outage in incident.Facts.Outages
            .Where(outage => outage.Until is null && !resources[outage.Resource].Any(IsDown)).ToList())
        {
            // It never stopped serving, as after a failure that is to be ignored.
            var node = resources[outage.Resource].SelectMany(resource => resource.Nodes).FirstOrDefault();
            if (node is not null && incident.Reported != Severity.Critical)
            {
                incident.Facts.Outages.Remove(outage);
            }

            outage.Until = status.Time;
            outage.Node = node ?? "";
        }

        var own = incident.Topics.ToDictionary(topic => topic.Name);
        foreach (var resource in status.Resources.Where(one => IsDown(one) && !isOfOther(one.Name)))
        {
            if (incident is { HasLoss: true, Settled: false } && !IsNewer(resource, incident))
            {
                Begin(incident, resource.Name, null);
            }
            else if ((resource.Verdict is not { Planned: true }
                    && own.TryGetValue(Topics.OfResource(resource.Name), out var topic))
                || own.TryGetValue(Topics.Transition, out topic))
            {
                Begin(incident, resource.Name, topic.Name == Topics.Transition ? null : topic.Touched);
            }
        }

        incident.Settled = status.Nodes.All(node => node.State is not (NodeState.Unclean or NodeState.Unknown));
    }

    /// <summary>Whether a resource that went down with an incident is still down.</summary>
    public static bool IsAnyOpen(Incident incident, GetStatusResponse status) =>
        incident.Facts.Outages.Where(outage => outage.Until is null).Select(outage => outage.Resource)
            .Intersect(status.Resources.Where(IsDown).Select(resource => resource.Name)).Any();

    /// <summary>Whether a resource is down again while another outage has kept its incident open.</summary>
    public static bool IsAnyUnreported(Incident incident, GetStatusResponse status)
    {
        if (incident is not { Phase: Phase.Open, Reported: Severity.Critical, Facts.Outages.Count: < Max }
            || !status.Quorate)
        {
            return false;
        }

        var topics = incident.Topics.Select(topic => topic.Name).ToHashSet();
        return status.Resources.Where(IsDown).Select(resource => resource.Name).Except(incident.ReportedDown)
            .Any(name => topics.Contains(Topics.OfResource(name)));
    }

    /// <summary>Whether the nodes and resources are as they should be, apart from nodes that are off.</summary>
    public static bool IsAllUp(GetStatusResponse status) => status.Quorate && !status.Resources.Any(IsDown)
        && status.Nodes.All(node => node.State is not (NodeState.Unclean or NodeState.Unknown));

    /// <summary>The events of a failover arrive late if the quorum was lost just after it.</summary>
    private static Timestamp? EarlierLoss(Incident incident, Timestamp started) =>
        incident.Lost is not null && started < incident.Lost
            ? incident.Facts.Causes.Where(cause => cause.Code is "NodeSilent" or "NodeLost" && cause.Time <= started)
                .Min(cause => cause.Moment)
            : null;

    /// <summary>What is unknown counts as down, unless it was running when it was last seen.</summary>
    private static bool IsDown(ResourceStatus resource) => resource.EffectiveAvailability() switch
    {
        _ when !resource.HasClients() => false,
        Availability.Down => resource.Verdict is not { Planned: true, Transient: false },
        Availability.Unknown => resource.State != RunState.Started,
        _ => false,
    };

    private static bool IsNewer(ResourceStatus resource, Incident incident) =>
        resource.Created is not null && incident.Lost is not null && resource.Created > incident.Lost;

    /// <summary>Days may pass until a node is back: what is stopped and started meanwhile has other reasons.</summary>
    private static bool IsAcute(Incident incident) =>
        incident.DueSince is not null || incident is { Reported: Severity.Critical, Settled: false };

    private static bool IsForLostQuorum(Event happened) => happened.Facts.GetValueOrDefault("cause") == "quorum-lost";

    private static Outage? Begin(Incident incident, string resource, Timestamp? since)
    {
        var outages = incident.Facts.Outages;
        if (outages.Count >= Max || outages.Any(outage => outage.Resource == resource && outage.Until is null))
        {
            return null;
        }

        outages.Add(new Outage { Resource = resource, Since = since });
        return outages[^1];
    }
}
