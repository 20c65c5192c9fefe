using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Lists the guests, with what their drivers report in the attributes of nodes. Pure.</summary>
public static class GuestList
{
    /// <summary>Returns those among some objects, by name.</summary>
    public static IEnumerable<Guest> Of(
        IEnumerable<V1.Object> objects, GetStatusResponse status, params IEnumerable<Job> jobs)
    {
        var resources = objects.Where(one => one.Resource is not null).ToDictionary(one => one.Name());
        var (snapshots, jobsOf) = (GuestCopies.Snapshots(resources.Values), GuestJobs.ByGuest(jobs));
        return resources.Values.Where(one => one.Resource.Agent == Defaults.GuestAgent)
            .Join(status.Resources, one => one.Name(), seen => seen.Name, WithCopies)
            .OrderBy(guest => guest.Name, NameOrder.Instance);

        Guest WithCopies(V1.Object declared, ResourceStatus seen)
        {
            var (own, follows) = (GuestJobs.Of(declared, jobsOf), GuestCopies.FollowedBy(declared));
            var disk = resources.GetValueOrDefault(GuestVolumes.Of(declared).FirstOrDefault(""));
            return new(Of(declared, seen, status))
            {
                LastProvenRestore = own.Proof?.Started,
                RestoreTest = RunOf(own.Test),
                Refresh = RunOf(own.Refresh),
                Follows = follows ?? "",
                CopyTime = follows is null ? null : GuestCopies.MomentOf(disk),
                Snapshots = { snapshots[declared.InstanceName()].Select(Listed) },
            };
        }
    }

    private static GuestSnapshot Listed(StoredSnapshot snapshot) =>
        new() { Name = snapshot.Name, Time = snapshot.Time, Volumes = { snapshot.Volumes } };

    private static GuestJobRun? RunOf(Job? job) => job is null ? null : new()
    {
        Id = job.Id,
        Started = job.Started,
        Running = job.State == JobState.Running,
        Failure = $"{job.Failure?.Message} {job.Failure?.Details.FirstOrDefault()}".Trim(),
    };

    private static Guest Of(V1.Object declared, ResourceStatus seen, GetStatusResponse status)
    {
        var (domain, parameters) = (declared.InstanceName(), declared.Resource.Parameters);
        var node = seen.Instances.FirstOrDefault(one => one.MigratingTo.Length > 0)?.Node
            ?? seen.Nodes.FirstOrDefault("");
        var addresses = status.Nodes.FirstOrDefault(one => one.Name == node)?.Attributes
            .GetValueOrDefault($"addresses:{domain}") ?? parameters.GetValueOrDefault("address", "").Split('/')[0];
        var series = parameters.GetValueOrDefault("backup-series", "").TrimEnd();
        var backup = status.Nodes.Max(one => TimeIn(one.Attributes.GetValueOrDefault($"backed-up:{domain}"), series));
        var isDamaged = status.Problems.Any(problem => problem is { Code: "MK-REPOSITORY", Severity: Severity.Critical }
            && problem.About?.Name == parameters.GetValueOrDefault("backup-repository"));
        return new Guest
        {
            Name = seen.Name,
            Domain = domain,
            Node = node,
            State = seen.State,
            Disabled = seen.Disabled,
            Addresses = { addresses.Split(' ', StringSplitOptions.RemoveEmptyEntries) },
            LastBackup = backup is { } seconds && !isDamaged ? new Timestamp { Seconds = seconds } : null,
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
