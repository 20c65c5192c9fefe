using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Phase = Microkernel.Notify.V1.Incident.Types.Phase;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// A node without quorum can store nothing: it reports by itself, and hands the incident to the cluster when the quorum
/// is back. Pure.
/// </summary>
internal static class NoQuorum
{
    /// <summary>Brings this node's own state up to a status without quorum.</summary>
    public static void Advance(NotifyState own, GetStatusResponse status, IReadOnlyList<Receiver> receivers)
    {
        // The cluster is being shut down.
        if (status.Nodes.Any(node => node.Name == status.Node && node.MayPowerOff))
        {
            return;
        }

        var peers = status.Rings.SelectMany(ring => ring.Peers).ToList();
        var seen = status.Clone();
        seen.Problems.Add(status.SilentPeers().Select(node => new Problem
        {
            Code = "MK-QUORUM-LOST",
            Severity = Severity.Critical,
            About = new ObjectReference { Kind = "Node", Name = node },
            Message = $"{node} does not respond on any ring.",
        }));
        IncidentTracker.Advance(own, seen, [], receivers);
        // One that has heard nobody since it started does not know since when the others are gone.
        foreach (var incident in own.Incidents.Where(incident => !incident.HasLoss))
        {
            (incident.HasLoss, incident.Lost) =
                (true, peers.Any(peer => peer.Silence is not null) ? status.QuorumLost : null);
        }
    }

    /// <summary>
    /// Puts what this node reported into the cluster's state; false when that has it all, and this node can forget it.
    /// </summary>
    public static bool HandOver(NotifyState own, NotifyState cluster, DateTimeOffset now)
    {
        var missing = own.Incidents.Where(incident => incident.Phase == Phase.Open &&
            cluster.Incidents.All(known => known.Facts.Incident != incident.Facts.Incident))
                .Select(incident => incident.Clone()).ToList();
        if (missing.Count == 0)
        {
            return false;
        }

        foreach (var incident in missing)
        {
            incident.DueSince = null;
            // The cluster may have begun to take the same loss for news.
            foreach (var other in cluster.Incidents.Where(other => other.Phase == Phase.Unspecified && other.HasLoss
                && !Losses.IsRecoveredBy(other, incident.Lost ?? incident.Facts.Began)).ToList())
            {
                if (incident.Lost is not null && other.Lost is not null && other.Lost < incident.Lost)
                {
                    Losses.DateOutages(other);
                    incident.Facts.Began = other.Facts.Began;
                }

                incident.Facts.Causes.Add(
                    other.Facts.Causes.Take(IncidentTracker.CausesMax - incident.Facts.Causes.Count));
                incident.Facts.Outages.Add(other.Facts.Outages);
                incident.Topics.Add(
                    other.Topics.Where(topic => incident.Topics.All(mine => mine.Name != topic.Name)).ToList());
                cluster.Incidents.Remove(other);
            }
            // What it has reported already keeps its own end.
            var reported = cluster.Incidents.SelectMany(other => other.Topics).Select(topic => topic.Name).ToHashSet();
            foreach (var topic in incident.Topics.ToList())
            {
                topic.Touched = now.ToTimestamp();
                if (reported.Contains(topic.Name))
                {
                    incident.Topics.Remove(topic);
                }
            }
            cluster.Incidents.Add(incident);
        }
        cluster.Outbox.Add(own.Outbox.Select(letter => letter.Clone()));
        return true;
    }
}
