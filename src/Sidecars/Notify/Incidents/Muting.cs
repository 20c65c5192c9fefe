using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Phase = Microkernel.Notify.V1.Incident.Types.Phase;

namespace Microkernel.Notify.Incidents;

/// <summary>Decides which messages the silences hold back. Their incidents are recorded all the same. Pure.</summary>
/// <param name="status">The status, with its silences.</param>
/// <param name="problems">Its problems by topic.</param>
internal sealed class Muting(GetStatusResponse status, ILookup<string, Problem> problems)
{
    /// <summary>Removes the expired silences, and the acknowledgements whose problem has gone.</summary>
    public static void Prune(NotifyState state, GetStatusResponse status)
    {
        foreach (var ended in state.Silences.Where(one => one.Until is null
            ? !Silences.Matching(status, one.Code, one.Object).Any()
            : one.Until <= status.Time).ToList())
        {
            state.Silences.Remove(ended);
        }
    }

    /// <summary>Returns the topics of an incident that were held back, and are no longer silenced.</summary>
    public IEnumerable<Topic> Released(Incident incident) => incident.Topics.Where(
        topic => incident.DueSince is null && topic.Unheard && problems[topic.Name].Any(one => one.Silence is null));

    /// <summary>Tells whether the next message about an incident goes out, and notes that in the incident.</summary>
    public bool Passes(Incident incident, bool wasOpen)
    {
        var news = incident.Topics.Where(topic => topic.Unheard).ToList();
        // An all-clear goes to those who have heard of the incident, and to nobody else.
        var passes = wasOpen && incident.Phase == Phase.Over
            ? !incident.Muted
            : !(news.Count > 0 ? news : [.. incident.Topics]).TrueForAll(IsSilenced);
        incident.Muted = !passes && (incident.Muted || !wasOpen);
        news.ForEach(topic => topic.Unheard = !passes);
        return passes;
    }

    /// <summary>A topic may have only events, or its problems may have gone before it is reported.</summary>
    private bool IsSilenced(Topic topic)
    {
        var about = new ObjectReference { Name = Topics.SubjectOf(topic.Name) };
        return problems.Contains(topic.Name)
            ? problems[topic.Name].All(problem => problem.Silence is not null)
            : status.Silences.Any(silence => Silences.Selector(status, silence.Object)(about.Name)
                && (silence.Code.Length == 0
                    || Topics.Of(new Problem { Code = silence.Code, About = about }) == topic.Name));
    }
}
