using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Phase = Microkernel.Notify.V1.Incident.Types.Phase;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Writes the text of an incident for the person on call: what it is, its cause, the outage, the next step. Pure.
/// </summary>
internal static class NotificationText
{
    private const int LinesMax = 12;
    private const int HeadlineCharacters = 120;

    /// <summary>What an agent said may be pages; messages wait in the store.</summary>
    private const int SentenceCharacters = 500;

    public static string NewId(string node, DateTimeOffset now) =>
        string.Create(CultureInfo.InvariantCulture, $"{now.UtcDateTime:yyyyMMdd'T'HHmmss.fff}-{node}");

    /// <summary>
    /// Names an incident after the loss of a node, else after its worst problem, else after its first event.
    /// </summary>
    public static void Name(Incident incident, IReadOnlyList<Problem> problems, GetStatusResponse status)
    {
        var facts = incident.Facts;
        var fenced = facts.Causes.Where(cause => cause.Code == "FencingSucceeded").ToList();
        var lost = facts.Causes.Where(cause => cause.Code is "NodeSilent" or "NodeLost").ToList();
        var first = facts.Causes.OrderByDescending(cause => cause.Severity).FirstOrDefault();
        (facts.Code, facts.About, facts.Summary) =
            fenced is [var one, ..]
                ? ("NodeLost", one.About, $"{Names(fenced)} {EndOf(fenced, facts)}")
            : lost is [var gone, ..] && problems.Any(problem => problem.Code == "MK-NODE-UNCLEAN")
                ? ("MK-NODE-UNCLEAN", gone.About, $"{Names(lost)} lost and NOT fenced")
            : facts.Causes.Where(cause => cause.Code == HostRestarts.Code).ToList() is [var host, ..] hosts
                ? (host.Code, host.About, $"{Names(hosts)} restarted")
            : problems is [var worst, ..] ? (worst.Code, worst.About, TitleOf(facts, problems, status))
            : (first?.Code ?? "", first?.About, Headline(first?.Message ?? ""));
    }

    /// <summary>The message about an incident as it stands.</summary>
    public static Notification Of(Incident incident, IReadOnlyList<Problem> problems, GetStatusResponse status)
    {
        var message = incident.Facts.Clone();
        var isOver = incident.Phase == Phase.Over;
        message.State = isOver ? NotificationState.Over : NotificationState.Open;
        message.Id = $"{message.Incident}.{status.Time.ToDateTimeOffset().ToUnixTimeMilliseconds()}";
        (message.Cluster, message.Node, message.Time) = (status.Cluster, status.Node, status.Time);
        message.Problems.Add(Fault.Among(problems).SelectMany(one => one.Consequences.Prepend(one.Cause)).Take(LinesMax)
            .Select(problem => new Problem(problem) { Message = Cut(problem.Message, SentenceCharacters) }));
        foreach (var cause in message.Causes)
        {
            cause.Message = Cut(cause.Message, SentenceCharacters);
        }

        foreach (var outage in message.Outages)
        {
            outage.Since ??= incident.Lost;
        }

        var word = message.Severity == Severity.Critical ? "CRITICAL" : "WARNING";
        var state = !isOver ? word : incident.Reported == 0 ? $"{word}, over already" : "OVER";
        message.Title = message.Summary;
        message.Effect = Effect(message);
        message.Summary = $"[{status.Cluster}] {state}: {message.Title}; {message.Effect}".TrimEnd(';', ' ');
        message.Text = Text(message, problems.Count, status);
        return message;
    }

    public static Notification Test(string cluster, string node, string alert, DateTimeOffset now)
    {
        var (id, summary) = (NewId(node, now), $"[{cluster}] TEST: alert {alert} from {node}");
        return new Notification
        {
            Id = $"{id}.{alert}",
            Incident = id,
            State = NotificationState.Test,
            Severity = Severity.Info,
            Cluster = cluster,
            Node = node,
            Time = now.ToTimestamp(),
            Began = now.ToTimestamp(),
            Code = "Test",
            About = new ObjectReference { Kind = "Alert", Name = alert },
            Summary = summary,
            Text = $"{summary}\n\nSomebody ran 'mkctl notify test'. Nothing is wrong.\n",
        };
    }

    /// <summary>A device may have carried out an earlier request that had seemed to fail, or was withdrawn.</summary>
    private static string EndOf(List<Event> fenced, Notification facts) =>
        fenced.TrueForAll(one => one.Facts.GetValueOrDefault("found_off") == "true")
        && facts.Causes.Count(cause => cause.Code == "FencingStarted") <= fenced.Count
        && facts.Causes.All(cause => cause.Code != "FencingFailed") ? "lost power"
        : fenced.Count > 1 ? "were fenced"
        : "was fenced";

    private static string Effect(Notification message)
    {
        var down = message.Outages.Where(outage => outage.Until is null).ToList();
        if (down.Count > 0)
        {
            return $"{Resources(down)} DOWN";
        }

        if (message.Outages.Where(outage => outage.Node.Length == 0).ToList() is [_, ..] givenUp)
        {
            return $"{Resources(givenUp)} no longer meant to run";
        }

        if (message.Outages.Count == 0)
        {
            return "";
        }

        var longest = message.Outages.Max(outage => outage.Since is null
            ? TimeSpan.MaxValue
            : outage.Until.Since(outage.Since));
        return $"{Resources(message.Outages)} back{(longest == TimeSpan.MaxValue ? "" : $" after {Span(longest)}")}";
    }

    private static string Text(Notification message, int problems, GetStatusResponse status)
    {
        List<string> lines =
        [
            message.Summary, "",
            $"Began {Moment(message.Began)}; reported by {message.Node} at {Moment(message.Time)}.",
        ];
        var isOver = message.State == NotificationState.Over;
        var faults = Fault.Among(message.Problems);
        var open = faults.SelectMany(fault => fault.Consequences
            .Select(one => $"  as a result, {one.Code}: {one.Message}")
            .Prepend($"{fault.Cause.Code}: {fault.Cause.Message}")).ToList();
        if (problems > open.Count)
        {
            open.Add($"and {problems - open.Count} more");
        }

        var causes = message.Causes.OrderBy(cause => cause.Time)
            .Select(cause => $"{Clock(cause.Time)} {cause.Message}").ToList();
        Section("Cause", message.Causes.Count > 0 || isOver ? causes : open);
        Section("Outage", message.Outages.Count > 0 ? OutageLines(message)
            : [status.Quorate ? "No resource went down with this incident." : "Not known without a quorum."]);
        if (message.Causes.Count > 0 || isOver)
        {
            Section("Still open", open);
        }

        List<string> remedies =
            [.. faults.Select(fault => fault.Cause.Remedy).Where(remedy => remedy.Length > 0).Distinct()];
        if (isOver && status.EffectiveHealth() is { Severity: Severity.Critical } health)
        {
            remedies.Insert(0, $"The cluster is still critical ({health.Headline}): see 'mkctl status'.");
        }

        Section(
            "Next", remedies.Count > 0 ? remedies : ["Nothing is left to do. 'mkctl history' shows what happened."]);
        return string.Join('\n', lines) + '\n';

        void Section(string title, List<string> items)
        {
            if (items.Count > 0)
            {
                lines.AddRange(["", title, .. items.Select(item => "  " + item.ReplaceLineEndings(" "))]);
            }
        }
    }

    private static List<string> OutageLines(Notification message)
    {
        List<string> lines =
        [
            .. message.Outages.OrderBy(outage => outage.Until is not null).Take(LinesMax).Select(outage => outage switch
            {
                { Until: null, Since: null } => $"{outage.Resource} is down.",
                { Until: null } => $"{outage.Resource} has been down for {Span(message.Time.Since(outage.Since))}.",
                { Node: "" } => $"{outage.Resource} did not come back, and is no longer meant to run.",
                { Since: null } =>
                    $"{outage.Resource} was down until {Clock(outage.Until)}, and was started on {outage.Node}.",
                _ =>
                    $"{outage.Resource} was down for {Span(outage.Until.Since(outage.Since))}, and was started on {outage.Node}.",
            }),
        ];
        if (message.Outages.Count > LinesMax)
        {
            lines.Add(
                $"and {(message.Outages.Count == Outages.Max ? "at least " : "")}{message.Outages.Count - LinesMax} more");
        }

        return lines;
    }

    private static string Resources(IReadOnlyCollection<Outage> outages) =>
        outages.Select(outage => outage.Resource).Distinct().ToList() switch
        {
            [var one] => one,
            var several => $"{(outages.Count == Outages.Max ? "at least " : "")}{several.Count} resources",
        };

    private static string Names(IEnumerable<Event> events) =>
        Cut(string.Join(", ", events.Select(one => one.About.Name).Distinct()), HeadlineCharacters);

    /// <summary>The messages about resources quote agents, which makes no title.</summary>
    private static string TitleOf(Notification facts, IReadOnlyList<Problem> problems, GetStatusResponse status)
    {
        if (status is { Quorate: false, Health: { } health })
        {
            return health.Headline;
        }

        var worst = problems[0];
        var isOfResource = worst.Code.StartsWith("MK-RESOURCE-", StringComparison.Ordinal) && worst.Headline.Length > 0;
        if (isOfResource && facts.Outages.Where(outage => outage.Until is null).ToList() is [_, ..] down)
        {
            return $"{Headlines.Some(down.ConvertAll(outage => outage.Resource), "resources")} stopped serving";
        }

        var others = worst.Severity == Severity.Critical ? 0 : problems.DistinctBy(Topics.Of).Count() - 1;
        return (isOfResource ? worst.Headline : Headline(worst.Message)) + (others > 0 ? $" (and {others} more)" : "");
    }

    private static string Headline(string text) =>
        Cut(text.ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.'), HeadlineCharacters);

    public static string Cut(string text, int length) =>
        text.Length <= length ? text : text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)] + "...";

    private static string Span(TimeSpan span) => DurationText.Measured(span);

    private static string Moment(Timestamp time) =>
        time.ToDateTimeOffset().ToLocalTime().ToString("yyyy-MM-dd HH:mm:ss zzz", CultureInfo.InvariantCulture);

    private static string Clock(Timestamp time) =>
        time.ToDateTimeOffset().ToLocalTime().ToString("HH:mm:ss", CultureInfo.InvariantCulture);
}
