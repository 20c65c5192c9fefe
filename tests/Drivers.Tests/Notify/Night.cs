using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.Downtimes;
using Microkernel.Notify.Incidents;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Tests;

/// <summary>Nodes a, b and c with the resource web, second by second, as the notify driver is shown them.</summary>
internal sealed class Night
{
    private readonly List<Event> _events = [];

    public Night()
    {
        Status.Nodes.Add("abc".Select(name => new NodeStatus { Name = $"{name}", State = NodeState.Online }));
        Pass(1);
    }

    public GetStatusResponse Status { get; } = new()
    {
        Cluster = "office",
        Node = "b",
        Quorate = true,
        Revision = 1,
        Time = new DateTimeOffset(2026, 12, 19, 3, 0, 0, TimeSpan.Zero).ToTimestamp(),
        Resources = { new ResourceStatus { Name = "web", State = RunState.Started } },
    };

    public Dictionary<string, string> Boots { get; } = new() { ["a"] = "1", ["b"] = "1", ["c"] = "1" };

    public List<Receiver> Receivers { get; } =
        [new Receiver { Name = "mail", Spec = new AlertSpec { Mail = new MailAlert() } }];

    /// <summary>
    /// The cluster's state; it is stored and read again each second, so another node could continue at any time.
    /// </summary>
    public NotifyState State { get; private set; } = new();

    /// <summary>What the node knows while it has no quorum.</summary>
    public NotifyState Own { get; private set; } = new();

    public List<Letter> Letters { get; } = [];

    public List<Downtime> Downtimes { get; } = [];

    public IEnumerable<string> Subjects => Letters.Select(letter => letter.Notification.Summary["[office] ".Length..]);

    public Night Pass(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            Status.Time += TimeSpan.FromSeconds(1).ToDuration();
            if (Status.Quorate)
            {
                Status.Silences.Clear();
                Status.Problems.ToList().ForEach(problem => problem.Silence = null);
                Silences.AddTo(Status, State.Silences);
                if (Own.Incidents.Count > 0 && !NoQuorum.HandOver(Own, State, Status.Time.ToDateTimeOffset()))
                {
                    Own = new NotifyState();
                }

                IncidentTracker.Advance(
                    State, Status, [.. HostRestarts.Take(State, Status, Boots), .. _events], Receivers);
                Downtimes.AddRange(Bookkeeper.Advance(State, Status, _events)?.Downtimes ?? []);
                _events.Clear();
                State = NotifyState.Parser.ParseFrom(Google.Protobuf.MessageExtensions.ToByteArray(State));
            }
            else
            {
                NoQuorum.Advance(Own, Status, Receivers);
            }
            Letters.AddRange([.. Own.Outbox, .. State.Outbox]);
            Own.Outbox.Clear();
            State.Outbox.Clear();
        }
        return this;
    }

    public Night Happens(
        string code, Severity severity, string about, string fact = "", string value = "", string? message = null)
    {
        _events.Add(new Event
        {
            Code = code,
            Severity = severity,
            About = Reference(about),
            Time = Status.Time,
            Node = "b",
            Message = message ?? $"{code} of {about}",
            Facts = { [fact] = value },
        });
        return this;
    }

    public Night StopsWebForLostQuorum()
    {
        Happens("OperationStarted", Severity.Info, "web", "operation", "stop");
        _events[^1].Facts["cause"] = "quorum-lost";
        return this;
    }

    public Night Has(string code, Severity severity, string about)
    {
        Status.Problems.Add(new Problem
        {
            Code = code,
            Severity = severity,
            About = Reference(about),
            Message = $"{code} of {about}.",
            Remedy = $"Fix {about}.",
        });
        return this;
    }

    public Night HasNo(string code)
    {
        foreach (var problem in Status.Problems.Where(problem => problem.Code == code).ToList())
        {
            Status.Problems.Remove(problem);
        }

        return this;
    }

    public Night Loses(string node)
    {
        Status.Resources[0].State = RunState.Unclean;
        return Happens("NodeSilent", Severity.Warning, node, "silence_ms", "500")
            .Happens("NodeLost", Severity.Critical, node)
            .Happens("FencingStarted", Severity.Warning, node).Has("MK-NODE-UNCLEAN", Severity.Critical, node);
    }

    public Night Fences(string node, bool foundOff = false) =>
        Happens("FencingSucceeded", Severity.Warning, node, "found_off", foundOff ? "true" : "false")
            .HasNo("MK-NODE-UNCLEAN").Has("MK-NODE-OFFLINE", Severity.Warning, node).StartsWeb();

    public Night StartsWeb()
    {
        Status.Resources[0].State = RunState.Started;
        return Happens("OperationSucceeded", Severity.Info, "web", "operation", "start");
    }

    public Night LosesQuorum(params string[] silent)
    {
        (Status.Quorate, Status.QuorumLost) = (false, Status.Time);
        Status.Rings.Add(new RingStatus
        {
            Peers = { silent.Select(node => new RingPeerStatus { Node = node, Silence = new Duration() }) },
        });
        return Has("MK-QUORUM-LOST", Severity.Critical, "office");
    }

    public Night HasQuorum()
    {
        (Status.Quorate, Status.QuorumLost) = (true, null);
        return HasNo("MK-QUORUM-LOST");
    }

    private static ObjectReference Reference(string name) =>
        new() { Name = name, Kind = name.Length == 1 ? "Node" : name == "web" ? "Resource" : "Cluster" };
}
