using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.Security;

/// <summary>What a caller with a scope may read of the past: only what concerns its own resources. Pure.</summary>
internal static class ScopedHistory
{
    public static bool Shows(this ResourceScope scope, Event happened) => scope.Owns(happened.About);

    /// <summary>A plan is about the whole cluster, and so is a change that also names other objects.</summary>
    public static bool Shows(this ResourceScope scope, HistoryRecord record) => record switch
    {
        { Event: { } happened } => scope.Shows(happened),
        { Operation: { } run } => scope.Has(run.Resource),
        { Change: { } change } => SubjectsOf(change).ToList() is [_, ..] all && all.TrueForAll(scope.Owns),
        _ => false,
    };

    /// <summary>Returns an incident without the resources of others; null if it touches none of the caller's.</summary>
    public static Notification? PartOf(this ResourceScope scope, Notification incident)
    {
        var outages = incident.Outages.Where(outage => scope.Has(outage.Resource)).ToList();
        var causes = incident.Causes.Where(cause => IsShared(cause.About)).ToList();
        var problems = incident.Problems.Where(problem => IsShared(problem.About)).ToList();
        var own = causes.Select(cause => cause.About).Concat(problems.Select(problem => problem.About))
            .Append(incident.About).FirstOrDefault(scope.Owns)?.Name ?? outages.FirstOrDefault()?.Resource;
        if (own is null)
        {
            return null;
        }

        var hasAllOutages = outages.Count == incident.Outages.Count;
        if (hasAllOutages && causes.Count == incident.Causes.Count && problems.Count == incident.Problems.Count
            && IsShared(incident.About))
        {
            return incident;
        }

        // The texts may name any of the others.
        var isOfHosts = IsOfHosts(incident.About);
        var title = isOfHosts ? incident.Title : $"an incident concerned {own}";
        var effect = hasAllOutages ? incident.Effect : EffectOf(outages);
        var summary = $"[{incident.Cluster}] {title}; {effect}".TrimEnd(';', ' ');
        return new Notification
        {
            Id = incident.Id,
            Incident = incident.Incident,
            State = incident.State,
            Severity = incident.Severity,
            Cluster = incident.Cluster,
            Node = incident.Node,
            Time = incident.Time,
            Began = incident.Began,
            Code = incident.Code,
            About = isOfHosts ? incident.About : new() { Kind = "Resource", Name = own },
            Title = title,
            Effect = effect,
            Summary = summary,
            Text = $"{summary}\n",
            Causes = { causes },
            Outages = { outages },
            Problems = { problems },
        };

        bool IsShared(ObjectReference? about) => IsOfHosts(about) || scope.Owns(about);
    }

    /// <summary>The loss of a node or of the quorum is why the caller's resources were down.</summary>
    private static bool IsOfHosts(ObjectReference? about) => about?.Kind is "Node" or "Cluster";

    private static bool Owns(this ResourceScope scope, ObjectReference? about) =>
        about?.Kind is "Resource" or "Group" && scope.Has(about.Name);

    private static string EffectOf(List<Outage> outages) => string.Join(
        ", ", outages.Select(outage => $"{outage.Resource} {(outage.Until is null ? "DOWN" : "was down")}").Distinct());

    /// <summary>The audit trail writes what a call was about as <c>Resource/web, Group/shop</c>.</summary>
    private static IEnumerable<ObjectReference> SubjectsOf(AuditRecord change) =>
        change.Target.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(title => title.Split('/', 2))
            .Select(parts => new ObjectReference { Kind = parts[0], Name = parts[^1] })
            .Concat(change.Changes.Select(one => (one.New ?? one.Old).Reference()));
}
