using System.Globalization;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill;

/// <summary>Decides that a host which is fenced again and again goes into standby. Pure.</summary>
internal static class Quarantine
{
    private static readonly TimeSpan Window = TimeSpan.FromHours(1);

    /// <summary>Returns the Node as it is to be; null where it stays as it is.</summary>
    public static Object? Change(
        Object node, IEnumerable<FencingRecord> fencings, uint limit, DateTimeOffset now, bool isLastHost = false)
    {
        var annotations = node.Metadata.Annotations;
        var counted = fencings.Where(one => one.Node == node.Name() && one.VerifiedOff && !one.Requested)
            .Select(one => one.Began.ToDateTimeOffset()).ToList();
        var next = node.Clone();
        if (annotations.ContainsKey(DrillReports.Quarantined))
        {
            if (node.Node.Standby && !isLastHost)
            {
                return null;
            }

            next.Node.Standby = false;
            // A later standby is then an ordinary one.
            next.Metadata.Annotations.Remove(DrillReports.Quarantined);
            next.Metadata.Annotations[DrillReports.Released] = Text(counted.DefaultIfEmpty(now).Max());
            return next;
        }
        var released = DateTimeOffset.TryParse(
            annotations.GetValueOrDefault(DrillReports.Released), CultureInfo.InvariantCulture, out var at)
            ? at
            : default;
        if (counted.Count(began => began > released && began > now - Window) < limit)
        {
            return null;
        }

        // An operator's standby must not become one that is ended for the last host.
        if (isLastHost || node.Node.Standby)
        {
            next.Metadata.Annotations[DrillReports.Released] = Text(counted.Max());
            return next;
        }

        next.Node.Standby = true;
        next.Metadata.Annotations.Remove(DrillReports.Released);
        next.Metadata.Annotations[DrillReports.Quarantined] = Text(counted.Max());
        return next;
    }

    /// <summary>Whether a node runs, and every other one that could run resources was lost.</summary>
    public static bool IsLastHost(string node, GetStatusResponse status) => status.Nodes.Where(one => !one.Witness)
        .All(one => one.Name == node ? one.IsPresent() : one.State == NodeState.Offline);

    private static string Text(DateTimeOffset time) => time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture);
}
