using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Phase = Microkernel.Notify.V1.Incident.Types.Phase;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Groups problems and events into incidents, and decides when one is reported and when it is over. Pure: all that it
/// knows is in the state, so any node continues where another stopped. docs/operator-guide/alerts.md has the
/// rules.
/// </summary>
internal sealed class IncidentTracker
{
    public const int CausesMax = 12;

    private const int OutboxMax = 30;

    /// <summary>Incidents that are not critical, in <see cref="Repetition"/>.</summary>
    private const int WarningsMax = 5;

    /// <summary>An event is reported when nothing has followed it for this long.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(5);

    /// <summary>A problem counts as there, or as gone, after this.</summary>
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(10);

    /// <summary>Longest wait for a recovery to end.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);

    /// <summary>An event that follows another on its topic within this time is not news.</summary>
    private static readonly TimeSpan Repetition = TimeSpan.FromMinutes(10);

    /// <summary>A message that no attempt has delivered is given up after this.</summary>
    private static readonly TimeSpan LetterLifetime = TimeSpan.FromDays(1);

    private readonly NotifyState _state;
    private readonly GetStatusResponse _status;
    private readonly IReadOnlyList<Receiver> _receivers;
    private readonly ILookup<string, Problem> _problems;
    private readonly Muting _muting;
    private readonly Dictionary<string, (Incident Incident, Topic Topic)> _topics = [];

    private IncidentTracker(NotifyState state, GetStatusResponse status, IReadOnlyList<Receiver> receivers)
    {
        (_state, _status, _receivers) = (state, status, receivers);
        _problems = ExpectedProblems.Filter(state, status);
        _muting = new Muting(status, _problems);
        foreach (var incident in state.Incidents)
        {
            foreach (var topic in incident.Topics)
            {
                _topics[topic.Name] = (incident, topic);
            }
        }
    }

    private Timestamp Now => _status.Time;

    private bool IsRecovering =>
        _status.Nodes.Any(node => node.Fencing) || (_status.Quorate && (_status.Transition is not null ||
            _status.Nodes.Any(node => node.State == NodeState.Joining) ||
            _status.Resources.Any(
                resource => resource.State is RunState.Starting or RunState.Stopping or RunState.Promoting)));

    /// <summary>
    /// Brings a state up to a status and the events since the last one; messages that are due go into its outbox.
    /// </summary>
    public static void Advance(
        NotifyState state, GetStatusResponse status, IReadOnlyList<Event> events, IReadOnlyList<Receiver> receivers)
    {
        var tracker = new IncidentTracker(state, status, receivers);
        // A sender that was held up may see a host's new boot together with the events of its end.
        var seenToGo = events.Where(one => one.Code is "FencingSucceeded" or "NodeLost" or "NodeLeft")
            .Select(one => one.About.Name).ToHashSet();
        foreach (var happened in events
            .Where(one => one.Code != HostRestarts.Code || !seenToGo.Contains(one.About.Name)))
        {
            tracker.Take(happened);
        }

        Interruptions.Forget(state, status);
        Muting.Prune(state, status);

        // Storing the state raises the revision: following that would never end.
        if (events.Count > 0 || state.Revision == 0)
        {
            state.Revision = Math.Max(state.Revision, status.Revision);
        }

        // What has outlasted its incident unheard is news again.
        foreach (var topic in state.Incidents.Where(one => one.Phase == Phase.Over)
            .SelectMany(tracker._muting.Released))
        {
            topic.Severity = 0;
        }

        foreach (var problems in tracker._problems)
        {
            tracker.TakeProblems(problems.Key);
        }

        foreach (var incident in state.Incidents.ToList())
        {
            tracker.Decide(incident);
        }

        foreach (var letter in state.Outbox
            .Where(letter => status.Time.Since(letter.Notification.Time) > LetterLifetime).ToList())
        {
            state.Outbox.Remove(letter);
        }
    }

    private Severity Present(Topic topic) =>
        _problems[topic.Name].Select(problem => problem.Severity).DefaultIfEmpty().Max();

    private void Take(Event happened)
    {
        if (happened.Severity >= Severity.Warning)
        {
            var name = Topics.Of(happened);
            var isRepeated = _topics.TryGetValue(name, out var known) && known.Incident.DueSince is null &&
                (known.Incident.Phase == Phase.Open || known.Topic.Severity > 0)
                && Now.Since(known.Topic.Touched) < Repetition;
            var (incident, topic) = isRepeated ? known : MakeDue(name, happened.Severity, happened.Time);
            topic.Touched = Now;
            incident.HasEvent |= !isRepeated;
            // A problem that waited in it may have been about something else.
            if (incident is { Phase: Phase.Unspecified, Facts.Causes.Count: 0 } || happened.Time < incident.Facts.Began)
            {
                incident.Facts.Began = happened.Time;
            }

            if (incident.Facts.Causes.Count < CausesMax
                && !incident.Facts.Causes.Any(cause => cause.Message == happened.Message))
            {
                incident.Facts.Causes.Add(happened);
            }

            Outages.TakeCause(incident, happened);
            Interruptions.Backdate(_state, incident);
        }
        else
        {
            Outages.TakeOperation(_state, happened, _status);
            Interruptions.Take(_state, happened, _status);
            PlannedWork.Take(_state, happened);
        }
    }

    private void TakeProblems(string name)
    {
        var severity = _problems[name].Max(problem => problem.Severity);
        if (_topics.TryGetValue(name, out var known) && (known.Incident.DueSince is null
            ? severity <= known.Topic.Severity
            : severity <= known.Incident.Facts.Severity))
        {
            return;
        }

        MakeDue(name, severity, Now).Topic.Touched = Now;
    }

    /// <summary>
    /// Has a topic reported: with its incident where that is open, else with whatever else waits to be.
    /// </summary>
    private (Incident Incident, Topic Topic) MakeDue(string name, Severity severity, Timestamp began)
    {
        if (!_topics.TryGetValue(name, out var known) || known.Incident.Phase == Phase.Over)
        {
            known.Incident?.Topics.Remove(known.Topic);
            var waiting = _state.Incidents.FirstOrDefault(incident => incident.Phase == Phase.Unspecified);
            if (waiting is null)
            {
                _state.Incidents.Add(waiting = Begin(began));
            }

            known = _topics[name] = (waiting, new Topic { Name = name, Severity = known.Topic?.Severity ?? 0 });
            waiting.Topics.Add(known.Topic);
        }
        // A warning that has waited for long must not cut the wait for a failover short.
        if (known.Incident.DueSince is null || severity > known.Incident.Facts.Severity)
        {
            known.Incident.DueSince = Now;
        }

        if (severity > known.Incident.Facts.Severity)
        {
            known.Incident.Facts.Severity = severity;
        }

        known.Topic.Unheard = true;
        return known;
    }

    private Incident Begin(Timestamp began) => new()
    {
        Facts =
            new Notification { Incident = NotificationText.NewId(_status.Node, Now.ToDateTimeOffset()), Began = began },
    };

    private void Decide(Incident incident)
    {
        if (incident.Recovered is null && Losses.AreAllFenced(incident) && !IsRecovering && Outages.IsAllUp(_status))
        {
            incident.Recovered = Now;
        }

        // The first Alert hears of what is open.
        if (incident.Phase == Phase.Open
            && ((incident.Unsent && _receivers.Count > 0) || _muting.Released(incident).Any()))
        {
            Post(incident, wasOpen: true);
            return;
        }

        if (incident.DueSince is null && Outages.IsAnyUnreported(incident, _status))
        {
            incident.DueSince = Now;
        }

        if (incident.DueSince is null)
        {
            Follow(incident);
        }
        else
        {
            NoteReturns(incident);
            if (IsRipe(incident))
            {
                Report(incident);
            }
        }

        if (incident.Topics.Count == 0 && incident.Phase != Phase.Open)
        {
            _state.Incidents.Remove(incident);
        }
    }

    /// <summary>A problem that goes and returns before it is reported has not lasted.</summary>
    private void NoteReturns(Incident incident)
    {
        foreach (var topic in incident.Topics)
        {
            var isThere = _problems.Contains(topic.Name);
            topic.Touched = isThere && topic.BetterSince is not null ? Now : topic.Touched;
            topic.BetterSince = isThere ? null : topic.BetterSince ?? Now;
        }
    }

    /// <summary>Whether only a problem that has just appeared, as in a driver's restart, would page somebody.</summary>
    private bool HasJustTurnedCritical(Incident incident) => !incident.HasLoss && !Outages.IsAnyOpen(incident, _status)
        && incident.Topics.Where(topic => Present(topic) == Severity.Critical)
            .Max(topic => (TimeSpan?)Now.Since(topic.Touched)) < Lasting;

    private bool IsRipe(Incident incident)
    {
        // Only warnings tell of the loss of one of two nodes, or of a start that is being retried.
        var isCritical = incident.Facts.Severity == Severity.Critical || incident.HasLoss
            || (Outages.IsAnyOpen(incident, _status) && incident.Facts.Outages.Any(
                outage => outage is { Until: null, Since: { } since } && Now.Since(since) >= WaitMax));
        if (!isCritical && _state.Warnings.Count(sent => Now.Since(sent) < Repetition) >= WarningsMax)
        {
            return false;
        }

        var wait = incident.HasEvent ? Quiet : Lasting;
        return Now.Since(incident.DueSince) >= (HasJustTurnedCritical(incident) ? 2 * WaitMax : WaitMax)
            || (!IsRecovering && incident.Topics.All(topic => Now.Since(topic.Touched) >= wait));
    }

    private void Report(Incident incident)
    {
        var isNews = incident.HasEvent || incident.Topics.Any(topic => Present(topic) > topic.Severity)
            || Outages.IsAnyUnreported(incident, _status);
        (incident.DueSince, incident.HasEvent) = (null, false);
        if (!isNews)
        {
            // It came and went. What is left of an earlier incident stays known.
            if (incident.Phase == Phase.Unspecified)
            {
                incident.Phase = Phase.Over;
            }

            foreach (var topic in incident.Topics.Where(topic => topic.Severity == 0))
            {
                topic.Unheard = false;
            }

            return;
        }

        foreach (var topic in incident.Topics)
        {
            (topic.Severity, topic.BetterSince) = (Present(topic), null);
        }

        var wasCritical = incident.Reported == Severity.Critical;
        incident.Reported = incident.Topics.Max(topic => topic.Severity);
        if (incident.Phase == Phase.Unspecified)
        {
            incident.Facts.Severity = incident.Facts.Causes.Select(cause => cause.Severity)
                .Append(incident.Reported).Max();
        }

        Outages.Settle(incident, _status, resource =>
            _topics.GetValueOrDefault(Topics.OfResource(resource)).Incident is { } other && other != incident);
        Interruptions.Backdate(_state, incident);
        if (Outages.IsAnyOpen(incident, _status))
        {
            incident.Reported = Severity.Critical;
            AdoptOutages(incident);
        }

        // The loss of a node is critical where it has to be fenced, whichever events tell of it.
        if (incident.HasLoss || incident.Reported == Severity.Critical)
        {
            incident.Facts.Severity = Severity.Critical;
        }

        CountEscalation(incident, wasCritical);
        NotificationText.Name(incident, ProblemsOf(incident), _status);
        var wasOpen = incident.Phase == Phase.Open;
        incident.Phase = incident.Reported == 0 ? Phase.Over : Phase.Open;
        if (!Post(incident, wasOpen) || incident.Facts.Severity == Severity.Critical)
        {
            return;
        }

        _state.Warnings.Add(Now);
        if (_state.Warnings.Count > WarningsMax)
        {
            _state.Warnings.RemoveAt(0);
        }
    }

    /// <summary>An acknowledgement of the earlier messages does not cover what has become worse since.</summary>
    private static void CountEscalation(Incident incident, bool wasCritical)
    {
        var down = incident.Facts.Outages.Where(outage => outage.Until is null).Select(one => one.Resource).ToList();
        var isWorse = !wasCritical || down.Except(incident.ReportedDown).Any();
        if (incident is { Phase: Phase.Open, Reported: Severity.Critical } && isWorse)
        {
            incident.Facts.Escalations++;
        }

        incident.ReportedDown.Clear();
        incident.ReportedDown.Add(down);
    }

    /// <summary>Once a resource is reported as down, its further problems and failed starts are no news.</summary>
    private void AdoptOutages(Incident incident)
    {
        foreach (var outage in incident.Facts.Outages.Where(outage => outage.Until is null))
        {
            var topic = new Topic { Name = Topics.OfResource(outage.Resource), Touched = Now, Unheard = true };
            if (_topics.TryAdd(topic.Name, (incident, topic)))
            {
                incident.Topics.Add(topic);
            }

            _topics[topic.Name].Topic.Severity = Severity.Critical;
        }
    }

    /// <summary>Whether a resource is down that an incident took down, or may have warned of.</summary>
    private bool HasServiceDown(Incident incident) =>
        (incident.Topics.Any(topic => Topics.IsForecast(topic.Name)) ? _state.Incidents : [incident])
        .Any(concerned => Outages.IsAnyOpen(concerned, _status));

    private void Follow(Incident incident)
    {
        if (incident.Phase == Phase.Open && HasServiceDown(incident))
        {
            return;
        }

        foreach (var topic in incident.Topics)
        {
            topic.BetterSince = Present(topic) < topic.Severity ? topic.BetterSince ?? Now : null;
            if (topic.BetterSince is { } since && Now.Since(since) >= (IsRecovering ? WaitMax : Lasting))
            {
                (topic.Severity, topic.BetterSince) = (Present(topic), null);
            }
        }
        if (incident.Phase == Phase.Open && incident.Topics.All(topic => topic.Severity < incident.Reported))
        {
            incident.Phase = Phase.Over;
            Outages.Settle(incident, _status, _ => true);
            Post(incident, wasOpen: true);
        }
        foreach (var topic in incident.Topics.Where(topic => topic.Severity == 0 && Now.Since(topic.Touched) >= Lasting)
            .ToList())
        {
            incident.Topics.Remove(topic);
        }
    }

    private List<Problem> ProblemsOf(Incident incident) =>
        [.. incident.Topics.SelectMany(topic => _problems[topic.Name]).OrderByDescending(problem => problem.Severity)];

    /// <summary>Returns false if a silence holds the message back.</summary>
    private bool Post(Incident incident, bool wasOpen)
    {
        var passes = _muting.Passes(incident, wasOpen);
        var letter = new Letter { Notification = NotificationText.Of(incident, ProblemsOf(incident), _status) };
        letter.Alerts.Add(_receivers
            .Where(receiver => passes && receiver.Spec.Script is null
                && (!receiver.Spec.CriticalOnly || incident.Facts.Severity == Severity.Critical))
            .Select(receiver => receiver.Name));
        _state.Outbox.Add(letter);
        incident.Unsent = _receivers.Count == 0;
        while (_state.Outbox.Count > OutboxMax)
        {
            _state.Outbox.RemoveAt(0);
        }

        if (incident.Phase == Phase.Over)
        {
            incident.Facts.Causes.Clear();
            incident.Facts.Outages.Clear();
        }

        return passes;
    }
}
