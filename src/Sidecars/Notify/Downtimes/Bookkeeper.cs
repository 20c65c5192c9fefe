using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.Reports;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.Incidents;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Downtimes;

/// <summary>
/// Records the downtime of each service. The events give its exact times, and the status corrects what they leave out,
/// so no outage falls between two samples. Pure.
/// </summary>
internal sealed class Bookkeeper
{
    private const int CauseCharacters = 200;
    private const string NoLink = "MK-NO-LINK";

    /// <summary>The ocf driver reports a link that has been down for so long.</summary>
    private static readonly TimeSpan LinkNotice = TimeSpan.FromSeconds(4);

    /// <summary>The status and the events about one change may be so far apart.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(5);

    /// <summary>A failure that has stood for so long causes no further stops.</summary>
    private static readonly TimeSpan RecoveryMax = TimeSpan.FromMinutes(10);

    /// <summary>A deleted service is remembered for as long as its downtimes are promised.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromDays(13 * 31);

    private readonly NotifyState _state;
    private readonly Ledger _ledger;
    private readonly GetStatusResponse _status;
    private readonly List<Service> _services;
    private readonly Dictionary<string, (Service Service, ResourceStatus Part)> _parts;
    private readonly HashSet<string> _unreachable;
    private readonly bool _hasFailed;
    private readonly DowntimePage _ended = new();

    private Bookkeeper(NotifyState state, GetStatusResponse status)
    {
        _state = state;
        _ledger = state.Ledger ??= new Ledger { Observed = status.Time };
        _status = status;
        _unreachable = [.. status.Problems.Where(one => one.Code == NoLink).Select(one => one.About.Name)];
        _hasFailed = status.Resources.Any(
            one => one.State == RunState.Failed && (one.Since is null || Now.Since(one.Since) < RecoveryMax));
        _services = [.. Service.AllOf(status)];
        _parts = _services.SelectMany(service => service.Parts, (service, part) => (service, part))
            .ToDictionary(one => one.part.Name);
    }

    private Timestamp Now => _status.Time;

    /// <summary>Brings the ledger up to a status, and returns the downtimes that have ended; null for none.</summary>
    /// <param name="state">Has the ledger.</param>
    /// <param name="status">The status now.</param>
    /// <param name="events">Those since the last status.</param>
    /// <param name="quorumLost">Since when this node has had no quorum, if it has just regained it.</param>
    public static DowntimePage? Advance(
        NotifyState state, GetStatusResponse status, IReadOnlyList<Event> events, Timestamp? quorumLost = null)
    {
        if (status.Resources.Count == 0 && state.Ledger is null)
        {
            return null;
        }

        var keeper = new Bookkeeper(state, status);
        keeper.OpenAccounts();
        foreach (var happened in events)
        {
            keeper.Take(happened);
        }

        keeper._services.ForEach(keeper.Compare);
        if (quorumLost is not null && status.Time.Since(quorumLost) > Lag * 2)
        {
            keeper._ended.Downtimes.Add(new Downtime
            {
                Kind = DowntimeKind.Unknown,
                Since = Later(quorumLost, keeper._ledger.Observed),
                Until = status.Time,
                Cause = "there was no quorum",
            });
        }

        keeper.Conclude(hasEvents: events.Count > 0);
        return keeper._ended.Downtimes.Count > 0 ? keeper._ended : null;
    }

    private static Timestamp Later(Timestamp time, Timestamp? other) =>
        other is not null && other > time ? other : time;

    private void OpenAccounts()
    {
        foreach (var service in _services)
        {
            _ledger.Services.TryAdd(service.Name, new ServiceAccount { Began = Now, CountedUntil = Now });
            var account = _ledger.Services[service.Name];
            account.Checked = service.Parts.Exists(part => part.Checked);
            account.Deleted = null;
        }

        var declared = _services.Select(service => service.Name).ToHashSet();
        foreach (var (name, account) in _ledger.Services.Where(one => !declared.Contains(one.Key)).ToList())
        {
            account.Deleted ??= Now;
            Begin(name, DowntimeKind.Unknown, account.Deleted, "it was not declared");
            if (Now.Since(account.Deleted) > Retention)
            {
                _ledger.Services.Remove(name);
            }
        }
    }

    private void Take(Event happened)
    {
        if (happened.Code is "NodeSilent" or "NodeLost" or "FencingStarted" or "QuorumLost"
            && (_ledger.Lost is null || happened.Moment < _ledger.Lost))
        {
            _ledger.Lost = happened.Moment;
            _ledger.Loss = happened.Code == "QuorumLost" ? "the quorum was lost" : $"{happened.About.Name} was lost";
        }

        if (happened.About?.Kind != "Resource" || !_parts.TryGetValue(happened.About.Name, out var found)
            || found.Part is { Cloned: true, Promotable: false })
        {
            return;
        }

        var (service, part) = found;
        var account = _ledger.Services[service.Name];
        if (happened.Facts.GetValueOrDefault("problem") == NoLink)
        {
            TakeLink(happened, service.Name);
            return;
        }

        if (KindBegunBy(happened, part, account.Open) is { } kind)
        {
            Begin(service.Name, kind, happened.Moment, happened.Message, part);
        }

        if (part.Promotable != (happened.Operation == "promote"))
        {
            return;
        }

        var isNew = part.Created is not null && Now.Since(part.Created) < Ledgers.ObservationInterval
            && part.Created > account.CountedUntil;
        var hasStarted = happened.Code == "OperationSucceeded" && happened.Operation is "start" or "promote";
        if (hasStarted && account.Open is null && !isNew)
        {
            BeginUnseen(service, part);
        }

        if (happened.Resumes(part) && account.Awaited.Remove(part.Name) && account.Awaited.Count == 0)
        {
            End(account, happened.Moment);
        }
    }

    /// <summary>A service whose address has no link runs and passes its check, but no client reaches it.</summary>
    private void TakeLink(Event happened, string service)
    {
        var account = _ledger.Services[service];
        var link = $"{happened.About.Name} link";
        if (happened.Code == "ProblemBegan")
        {
            Begin(service, DowntimeKind.Unplanned, happened.Time - LinkNotice.ToDuration(), happened.Message);
            account.Awaited.Add(link);
        }
        else if (account.Awaited.Remove(link) && account.Awaited.Count == 0)
        {
            End(account, happened.Time);
        }
    }

    /// <summary>Of a clone with roles, only the end of its promoted role counts.</summary>
    private DowntimeKind? KindBegunBy(Event happened, ResourceStatus part, Downtime? open) =>
        (happened.Code, happened.Operation, part.Promotable) switch
        {
            ("OperationStarted", "stop", false) or ("OperationStarted", "demote", true) =>
                open is { Kind: not DowntimeKind.Unknown } ? open.Kind
                : FollowsFailure(part, happened.Time) ? DowntimeKind.Unplanned
                : DowntimeKind.Planned,
            ("MonitorFailed" or "CheckFailed", _, false) or ("OperationFailed", "start", false)
                or ("OperationFailed", "promote", true) => DowntimeKind.Unplanned,
            _ => null,
        };

    /// <summary>Whether a stop belongs to a recovery, perhaps of another service. In doubt it does.</summary>
    private bool FollowsFailure(ResourceStatus part, Timestamp stopped) => _ledger.Lost is not null || _hasFailed
        || _state.Incidents.SelectMany(incident => incident.Facts.Outages)
            .Any(outage => outage.Resource == part.Name && stopped.Equals(outage.Since));

    /// <summary>A part starts that nobody has seen stop, so it went down with a host, or was disabled.</summary>
    private void BeginUnseen(Service service, ResourceStatus part)
    {
        if (_ledger.Lost is null && service.MovingParts.Any(
            one => one != part && one is { State: RunState.Started, Since: { } began } && began < _ledger.Observed))
        {
            return;
        }

        var (kind, since, cause) = _ledger.Lost is { } lost
            ? (DowntimeKind.Unplanned, lost, _ledger.Loss)
            : (DowntimeKind.Unknown, _ledger.Observed, "its end was not observed");
        Begin(service.Name, kind, since, cause, service.MovingParts.SkipWhile(one => one != part));
    }

    private void Compare(Service service)
    {
        var account = _ledger.Services[service.Name];
        if (account.Open is not null && service.Parts.Exists(part => _unreachable.Contains(part.Name)))
        {
            account.ServesSince = null;
            return;
        }

        if (service.Fault() is not { } fault)
        {
            account.ServesSince ??= account.Open is null ? null : Now;
            if (account.ServesSince is { } since && Now.Since(since) >= Lag)
            {
                End(account, since);
            }

            return;
        }

        account.ServesSince = null;
        var kind = Service.KindOf(fault);
        var isLasting = fault.Verdict is not { Transient: true };
        var isNews = account.Open is null
            ? account.CountedUntil.Equals(Now) || (isLasting && Now.Since(account.CountedUntil) >= Lag)
            : (isLasting || _hasFailed) && Now.Since(account.Open.Since) >= Lag;
        if (isNews && account.Open?.Kind != kind)
        {
            var lost = kind == DowntimeKind.Unplanned && account.Open is null ? _ledger.Lost : null;
            Begin(
                service.Name, kind, lost ?? Now, lost is null ? $"{fault.Name}: {fault.Verdict?.Reason}" : _ledger.Loss,
                service.MovingParts.Where(part => !part.EffectiveAvailability().Serves()));
        }
    }

    /// <summary>Opens a downtime, or continues the open one if that is of the same kind.</summary>
    private void Begin(
        string service, DowntimeKind kind, Timestamp since, string cause, params IEnumerable<ResourceStatus> awaited)
    {
        var account = _ledger.Services[service];
        var names = account.Awaited.Union(awaited.Select(part => part.Name)).ToList();
        if (account.Open is not null && account.Open.Kind != kind)
        {
            End(account, since);
        }

        account.Open ??= new Downtime
        {
            Service = service,
            Kind = kind,
            Since = Later(since, account.CountedUntil),
            Cause = NotificationText.Cut(cause, CauseCharacters),
        };
        account.ServesSince = null;
        account.Awaited.Clear();
        account.Awaited.Add(names);
    }

    private void End(ServiceAccount account, Timestamp until)
    {
        var ended = account.Open;
        ended.Until = Later(until, ended.Since);
        ended.Incident = ended.Kind != DowntimeKind.Unplanned ? "" : _state.Incidents.LastOrDefault(
            incident => incident.Facts.Outages.Any(outage => IsOf(outage, ended.Service)))?.Facts.Incident ?? "";
        account.Add(ended.Kind, ended.Until - ended.Since);
        account.CountedUntil = ended.Until;
        account.Open = null;
        account.ServesSince = null;
        account.Awaited.Clear();
        if (ended.Until > ended.Since)
        {
            _ended.Downtimes.Add(ended);
        }
    }

    private bool IsOf(Outage outage, string service) =>
        _parts.TryGetValue(outage.Resource, out var found) && found.Service.Name == service;

    private void Conclude(bool hasEvents)
    {
        var isAtRest = _status.Transition is null && !hasEvents
            && _status.Nodes.All(node => node.State is NodeState.Online or NodeState.Offline);
        if (isAtRest)
        {
            _ledger.Lost = null;
            _ledger.Loss = "";
        }

        if (_ledger.GapUntil(Now) is { } gap)
        {
            _ended.Downtimes.Add(gap);
        }

        if (_ended.Downtimes.Count > 0 || Now.Since(_ledger.Observed) >= Ledgers.ObservationInterval)
        {
            _ledger.Observed = Now;
        }

        _ledger.Pages += _ended.Downtimes.Count > 0 ? 1u : 0;
    }
}
