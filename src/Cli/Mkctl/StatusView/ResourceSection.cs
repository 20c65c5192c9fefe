using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>
/// The resources, by group. Where there are many, those that are as they should be are counted, not listed.
/// </summary>
internal static class ResourceSection
{
    /// <summary>With more resources than this, those that are well are counted; <c>-o wide</c> lists all.</summary>
    private const int ListedMax = 40;

    /// <summary>Of many that are not well no more are listed than fit on a screen.</summary>
    private const int TroubledMax = 20;

    /// <summary>Writes the section.</summary>
    public static void Write(StatusPage page, GetStatusResponse status, bool isWide)
    {
        page.WriteTitle("Resources");
        if (status.Resources.Count == 0)
        {
            page.WriteText("none declared");
            return;
        }

        var table = new TextTable("NAME", "STATE", "ON", "SINCE", "AGENT");
        if (isWide || status.Resources.Count <= ListedMax)
        {
            foreach (var group in status.Resources.Where(r => isWide || !IsImplied(r, status)).GroupBy(r => r.Group))
            {
                AddGroup(page, table, group, status);
            }

            page.WriteTable(table);
            return;
        }

        // Those in trouble first: what moves now is seen again in a moment.
        var listed = status.Resources.Where(r => !IsQuiet(r, status))
            .OrderByDescending(r => ResourceState.Of(r, status).Tone == Tone.Bad)
            .ThenBy(r => r.State is RunState.Starting or RunState.Stopping or RunState.Promoting).ToList();
        foreach (var resource in listed.Take(TroubledMax))
        {
            AddResource(page, table, resource, status, indent: 0);
        }

        if (table.Count > 0)
        {
            page.WriteTable(table);
        }

        WriteCounts(page, status, listed.Skip(TroubledMax).ToList());
    }

    private static void WriteCounts(StatusPage page, GetStatusResponse status, List<ResourceStatus> unlisted)
    {
        if (unlisted.Count > 0)
        {
            var states = unlisted.CountBy(r => ResourceState.Of(r, status).Text)
                .Select(pair => $"{pair.Value} {pair.Key}");
            page.WriteText($"{unlisted.Count} more: {string.Join(", ", states)}", tone: Tone.Warning);
        }

        var quiet = status.Resources.Where(r => IsQuiet(r, status)).ToList();
        var started = quiet.Where(r => !r.Disabled).ToList();
        if (started.Count > 0)
        {
            var places = started
                .CountBy(
                    r => r.Nodes[0] + (ResourceState.IsOld(r, status) ? $" as of {page.Clock(status.QuorumLost)}" : ""))
                .OrderBy(pair => pair.Key, NameOrder.Instance).ToList();
            page.WriteText($"{started.Count} started: {Places(places)}");
        }

        if (quiet.Count > started.Count)
        {
            page.WriteText($"{quiet.Count - started.Count} disabled");
        }

        page.WriteText("-o wide lists all");
    }

    private static string Places(List<KeyValuePair<string, int>> counts)
    {
        var (least, most) = (counts.Min(count => count.Value), counts.Max(count => count.Value));
        return counts.Count <= Repetition.NamedMax
            ? string.Join(", ", counts.Select(count => $"{count.Value} on {count.Key}"))
            : $"{(least == most ? $"{most}" : $"{least} to {most}")} on each of {counts.Count} nodes";
    }

    private static void AddGroup(
        StatusPage page, TextTable table, IGrouping<string, ResourceStatus> group, GetStatusResponse status)
    {
        var isGroup = group.Key.Length > 0;
        if (isGroup)
        {
            AddGroupRow(table, group, status);
        }

        foreach (var resource in group)
        {
            AddResource(page, table, resource, status, indent: isGroup ? 2 : 0);
        }
    }

    private static void AddResource(
        StatusPage page, TextTable table, ResourceStatus resource, GetStatusResponse status, int indent)
    {
        table.Add(
            new Cell(resource.Name, Indent: indent), ResourceState.Of(resource, status), NodeListText.Of(resource),
            AgeText.Since(resource.Since, status.Time),
            resource.IsDatabase() ? $"PostgreSQL {resource.Database.Address}".TrimEnd() : resource.Agent);
        table.AddNote(resource.State == RunState.Started || resource.Disabled
            ? string.Empty
            : Repetition.Unless(status, "Resource", resource.Name,
                resource.Verdict is { Transient: false } verdict ? verdict.Reason : resource.Reason));
        table.AddNote(resource.Deleted ? "deleted; listed until it has stopped" : string.Empty);
        foreach (var instance in resource.Instances.Where(i => i.NotWatchedSince is not null && status.Quorate))
        {
            table.AddNote(
                $"not watched on {instance.Node} since {page.Clock(instance.NotWatchedSince)}: it may have changed",
                Tone.Warning);
        }

        foreach (var instance in resource.Instances.Where(i => i.Check is { Reason: not "" }))
        {
            table.AddNote($"its check does not pass on {instance.Node}: {instance.Check.Reason}", Tone.Warning);
        }

        table.AddNote(resource.Instances.Any(i => i.ChangedFiles.Count > 0) ? "restart pending" : string.Empty);
        foreach (var instance in resource.Instances.Where(i => i.Detail.Length > 0))
        {
            table.AddNote($"{instance.Node}: {instance.Detail}");
        }

        foreach (var instance in resource.Instances.Where(i => i.Progress is not null))
        {
            var progress = instance.Progress;
            table.AddNote(
                $"{ProgressBar.Of(progress.Percent, 100)} {progress.Percent}% on {instance.Node}: {progress.Activity}",
                Tone.Warning);
        }
    }

    private static void AddGroupRow(TextTable table, IGrouping<string, ResourceStatus> group, GetStatusResponse status)
    {
        // Of members that are the same, one that is not watched counts.
        var states = group.Select(r => ResourceState.Of(r, status)).OrderBy(s => s.Tone == Tone.Good)
            .DistinctBy(s => s.Text).ToList();
        var since = states.Count == 1 ? group.MaxBy(r => r.Since?.ToDateTimeOffset())?.Since : null;
        var tone = states.Exists(state => state.Tone == Tone.Bad) ? Tone.Bad : Tone.Warning;
        var places = group.Select(NodeListText.Of).Distinct().ToList();
        table.Add(
            group.Key, states.Count == 1 ? states[0] : new Cell("mixed", tone),
            places.Count == 1 ? places[0] : string.Empty, AgeText.Since(since, status.Time),
            $"group of {group.Count()}");
    }

    /// <summary>Whether it is a part of a database, and says no more than the database's own row.</summary>
    private static bool IsImplied(ResourceStatus r, GetStatusResponse status) => !r.IsDatabase()
        && r is { Database: not null, Managed: true, Failures.Count: 0, Group: "" }
        && r.Verdict?.Availability == Availability.Available && status.Quorate;

    /// <summary>Whether a resource is as it should be, so that its count is enough.</summary>
    private static bool IsQuiet(ResourceStatus r, GetStatusResponse status) => r is { Managed: true, Failures.Count: 0 }
        && (r.Verdict is null or { Availability: Availability.Available or Availability.Stopped } || !status.Quorate)
        && (r is { Disabled: true, State: RunState.Stopped } || (r is { State: RunState.Started, Nodes.Count: 1 }
            && r.Instances.All(i => i.Progress is null
                && (i.NotWatchedSince is null || ResourceState.IsOld(r, status)))));
}
