using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill.Switchovers;

/// <summary>
/// A scheduled move of a service to its standby and back. While it lasts, a Location holds the service on the standby,
/// and tells any later examiner how to finish. Pure.
/// </summary>
/// <param name="Service">The Resource or Group.</param>
/// <param name="Home">Where it runs before and afterwards.</param>
/// <param name="Standby">The host that is to be proven.</param>
/// <param name="Promoted">Whether it is the promoted role that moves.</param>
internal sealed record Switchover(string Service, string Home, string Standby, bool Promoted)
{
    /// <summary>There is one name, so there is one switchover at a time.</summary>
    public const string LocationName = "drill-switchover";

    /// <summary>How long a service runs on its standby, so that monitors get to see it.</summary>
    public static readonly TimeSpan Stay = TimeSpan.FromSeconds(30);

    /// <summary>After this time the Location is removed, whatever has happened.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    private const string HomeAnnotation = "drill/home";

    /// <summary>No switchover begins later than this before the end of its window.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(3);

    /// <summary>A preference, not a ban: if the standby fails, the cluster brings the service back by itself.</summary>
    public Object Location => new()
    {
        Metadata = new ObjectMeta { Name = LocationName, Annotations = { [HomeAnnotation] = Home } },
        Location = new LocationSpec
        {
            Resource = Service,
            Node = Standby,
            Score = Scores.Infinity,
            Role = Promoted ? Role.Promoted : Role.Unspecified,
        },
    };

    public static Switchover? Of(Object location) =>
        location.Name() == LocationName && location.Metadata.Annotations.TryGetValue(HomeAnnotation, out var home)
            ? new(location.Location.Resource, home, location.Location.Node, location.Location.Role == Role.Promoted)
            : null;

    /// <summary>When the open window began, if the resource has not run on its standby since; otherwise null.</summary>
    public static DateTimeOffset? DueSince(DrillTakeover takeover, DateTimeOffset now) =>
        SwitchoverWindow.Parse(takeover.SwitchoverWindow)?.At(now) is var (start, end) && now + Margin <= end
        && !(takeover.LastRan?.ToDateTimeOffset() >= start)
            ? start
            : null;

    /// <summary>The switchover that proves a takeover; null if the resource would only restart where it is.</summary>
    public static Switchover? For(DrillTakeover takeover, GetStatusResponse status) =>
        status.Resources.FirstOrDefault(one => one.Name == takeover.Resource) is { } resource
        && resource.Instances.Any(one => one.Node == takeover.Lost && (one.Promoted || !resource.Cloned))
            ? new(resource.Group.Length > 0 ? resource.Group : resource.Name, takeover.Lost,
                takeover.Node, resource.Cloned)
            : null;

    /// <summary>Why the cluster is in no state for a move that nobody attends; null if it is.</summary>
    public static string? Unrest(GetStatusResponse status) =>
        !status.Quorate ? "there is no quorum"
        : status.Maintenance ? "the cluster is in maintenance"
        : status.Nodes.FirstOrDefault(node => node.State != NodeState.Online || node.Maintenance) is { } away
            ? $"{away.Name} is not online, or is in maintenance"
        : status.Transition is not null || status.Pending.Count > 0 ? "another change is under way"
        : status.Problems.FirstOrDefault(problem => problem.Severity == Severity.Critical)?.Message;

    /// <summary>The finding that speaks against a move; null for none. A failed stop needs working fencing.</summary>
    public string? Objection(DrillReport report, GetStatusResponse status) => report.Findings
        .FirstOrDefault(finding => finding.Weight == DrillWeight.Obstacle || finding.Check == DrillCheck.Replica
            || (finding.Check == DrillCheck.Target && finding.Weight == DrillWeight.Unchecked)
            || Members(status).Any(member => member.Name == finding.About.Name))?.Message;

    /// <summary>What is wrong with the plan for the move; null if it gets there and leaves nothing stopped.</summary>
    public string? Objection(GetPlanResponse plan, GetStatusResponse status)
    {
        var places = plan.Placements.Where(one => one.Node.Length > 0)
            .ToLookup(one => Outlook.ResourceOf(one.Resource));
        return plan.Assessment?.Impacts is [var impact, ..]
            ? $"{impact.Resource} would stay stopped"
            : Members(status).All(one => places[one.Name].Any(to => to.Node == Standby && to.Promoted == Promoted))
            ? null
            : $"its constraints keep it from {Standby}";
    }

    public bool RunsOn(string node, GetStatusResponse status) => Members(status).Any() && Members(status).All(member =>
        member.Instances.Any(one => one.Node == node && one.State == RunState.Started && one.Promoted == Promoted));

    public bool HasFailures(GetStatusResponse status) => Members(status).Any(member => member.Failures.Count > 0);

    /// <summary>Whether an operator has taken it out of the cluster's hands, or has asked for something else.</summary>
    public bool IsOverruled(GetStatusResponse status) => status.Maintenance || Members(status).Any(one => !one.Managed)
        || status.Pending.Any(request => request.About?.Name == Service);

    private IEnumerable<ResourceStatus> Members(GetStatusResponse status) =>
        status.Resources.Where(one => (one.Name == Service || one.Group == Service) && !one.Disabled);
}
