using Microkernel.Replay;

namespace Microkernel.Scheduling.Tests.Conformance;

/// <summary>What is compared with Pacemaker.</summary>
internal enum Measure
{
    /// <summary>The same resources are found active in the saved state, on the same nodes and in the same
    /// roles.</summary>
    Reading,

    /// <summary>At rest the same resources run in the same roles, on whichever nodes.</summary>
    Running,

    /// <summary>The same nodes are fenced on the way.</summary>
    Fencing,

    /// <summary>Where Pacemaker has come to rest, nothing is started, stopped, promoted, moved or fenced.</summary>
    Rest,
}

/// <summary>Plays a CIB with crm_simulate and with our scheduler.</summary>
internal static class Comparison
{
    /// <summary>Returns what differs, in words, by each measure that something differs in.</summary>
    public static Dictionary<Measure, string> Of(string cib, DateTimeOffset time)
    {
        var options = new CibSimulationOptions { Now = time };
        var theirs = CrmSimulate.Play(cib, time);
        var ours = CibSimulation.Run(cib, options);
        var (rest, last) = theirs[^1];
        var fromRest = CibSimulation.Run(rest, options).Actions.Where(a => a.Operation is not ("monitor" or "shutdown"))
            .Select(a => a.Resource.Length > 0 ? $"{a.Operation} {a.Resource} {a.Node}" : $"{a.Operation} {a.Node}");
        return new Dictionary<Measure, string>
        {
            [Measure.Reading] = Difference(
                theirs[0].Summary.Before.Select(Place),
                ActiveIn(SavedCluster.Read(cib, options).Places()).Select(Place)),
            [Measure.Running] = Difference(last.After.Select(Role), ActiveIn(ours.Resources).Select(Role)),
            [Measure.Fencing] = Difference(
                theirs.SelectMany(t => t.Summary.Actions).Where(a => a.StartsWith("fence ", StringComparison.Ordinal))
                    .Distinct(),
                ours.Fenced.Select(node => $"fence {node}")),
            [Measure.Rest] = Difference([], fromRest.Except(last.Actions)),
        }.Where(d => d.Value.Length > 0).ToDictionary();
    }

    private static string Role(Active active) => active.IsPromoted ? $"{active.Resource} promoted" : active.Resource;

    private static string Place(Active active) => $"{Role(active)} on {active.Node}";

    private static IEnumerable<Active> ActiveIn(SortedDictionary<string, IReadOnlyList<SimulatedPlace>> places) =>
        places.SelectMany(r => r.Value.Select(p => new Active(r.Key, p.Node, p.Role == "Promoted")));

    private static string Difference(IEnumerable<string> theirs, IEnumerable<string> ours)
    {
        var theirsAlone = theirs.ToList();
        var oursAlone = ours.Where(one => !theirsAlone.Remove(one)).ToList();
        return (theirsAlone.Count > 0 ? $"Pacemaker alone: {string.Join(", ", theirsAlone)}. " : "")
            + (oursAlone.Count > 0 ? $"Ours alone: {string.Join(", ", oursAlone)}." : "");
    }
}
