using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>Keeps losses apart that follow each other closely, so that each outage begins with its own. Pure.</summary>
internal static class Losses
{
    /// <summary>Takes the loss of a node or of the quorum. One during a recovery belongs to the loss before.</summary>
    public static void Take(Incident incident, Timestamp lost)
    {
        if (incident.HasLoss && !IsRecoveredBy(incident, lost))
        {
            return;
        }

        DateOutages(incident);
        incident.HasLoss = true;
        incident.Lost = lost;
        incident.Recovered = null;
    }

    /// <summary>Gives the outages their beginning, before another loss takes the place of theirs.</summary>
    public static void DateOutages(Incident incident)
    {
        foreach (var outage in incident.Facts.Outages)
        {
            outage.Since ??= incident.Lost;
        }
    }

    /// <summary>Whether the cluster had recovered from an incident's loss when another one came.</summary>
    public static bool IsRecoveredBy(Incident incident, Timestamp? lost) =>
        incident.Recovered is not null && lost is not null && incident.Recovered <= lost;

    /// <summary>Whether what happens at some time follows from the loss of a later incident.</summary>
    public static bool IsSuperseded(NotifyState state, Incident incident, Timestamp time) =>
        state.Incidents.Any(later => later != incident && IsRecoveredBy(incident, later.Lost) && later.Lost <= time);

    /// <summary>Whether an incident has lost nodes, and all are fenced. A silent one may yet take more down.</summary>
    public static bool AreAllFenced(Incident incident)
    {
        var causes = incident.Facts.Causes;
        var lost = causes.Where(one => one.Code is "NodeSilent" or "NodeLost").Select(one => one.About.Name).ToList();
        var fenced = causes.Where(one => one.Code is "FencingSucceeded" or "FencingConfirmed");
        return lost.Count > 0 && !lost.Except(fenced.Select(one => one.About.Name)).Any();
    }
}
