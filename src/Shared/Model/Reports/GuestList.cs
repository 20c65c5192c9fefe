using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Lists the guests, with what their drivers report in the attributes of nodes. Pure.</summary>
public static class GuestList
{
    /// <summary>Returns those among some objects, by name.</summary>
    public static IEnumerable<Guest> Of(IEnumerable<V1.Object> objects, GetStatusResponse status) =>
        objects.Where(one => one.Resource?.Agent == Defaults.GuestAgent)
            .Join(status.Resources, one => one.Name(), seen => seen.Name, (one, seen) => Of(one, seen, status))
            .OrderBy(guest => guest.Name, NameOrder.Instance);

    private static Guest Of(V1.Object declared, ResourceStatus seen, GetStatusResponse status)
    {
        var (domain, parameters) = (declared.InstanceName(), declared.Resource.Parameters);
        var node = seen.Instances.FirstOrDefault(one => one.MigratingTo.Length > 0)?.Node
            ?? seen.Nodes.FirstOrDefault("");
        var addresses = status.Nodes.FirstOrDefault(one => one.Name == node)?.Attributes
            .GetValueOrDefault($"addresses:{domain}") ?? parameters.GetValueOrDefault("address", "").Split('/')[0];
        var series = parameters.GetValueOrDefault("backup-series", "").TrimEnd();
        var backup = status.Nodes.Max(one => TimeIn(one.Attributes.GetValueOrDefault($"backed-up:{domain}"), series));
        return new Guest
        {
            Name = seen.Name,
            Domain = domain,
            Node = node,
            State = seen.State,
            Disabled = seen.Disabled,
            Addresses = { addresses.Split(' ', StringSplitOptions.RemoveEmptyEntries) },
            LastBackup = backup is { } seconds ? new Timestamp { Seconds = seconds } : null,
            BackupRuns = { status.Nodes.Select(host => BackupOn(host, domain)).OfType<GuestBackupRun>() },
        };
    }

    /// <summary>Reads "ID running PERCENT", "ID done PATH" or "ID failed REASON".</summary>
    private static GuestBackupRun? BackupOn(NodeStatus host, string domain) =>
        host.Attributes.GetValueOrDefault($"backup:{domain}")?.Split(' ', 3) switch
        {
            _ when !host.IsPresent() => null,
            [var id, "running", var share] when uint.TryParse(share, out var percent) =>
                new() { Node = host.Name, Id = id, Percent = percent },
            [var id, "done", var path] => new() { Node = host.Name, Id = id, Path = path },
            [var id, "failed", var reason] => new() { Node = host.Name, Id = id, Failure = reason },
            _ => null,
        };

    /// <summary>A backup of another series is that of an earlier guest with this name.</summary>
    private static long? TimeIn(string? report, string series) =>
        report?.Split(' ', 2) is { } words && (words.ElementAtOrDefault(1) ?? "") == series
        && uint.TryParse(words[0], out var seconds)
            ? seconds
            : null;
}
