namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Collects the outcomes, and prints them as progress and as a table.</summary>
internal sealed class PairResults(IReadOnlyList<IPairSystem> systems)
{
    private readonly Dictionary<(IPairSystem System, PairFault Fault), Outcome> _outcomes = [];

    public void Add(IPairSystem system, Outcome outcome)
    {
        lock (_outcomes)
        {
            _outcomes.Add((system, outcome.Fault), outcome);
            if (IsMeasured(outcome.Fault))
            {
                var lines = systems.Select(each => $"\n  {each.Name}: {_outcomes[(each, outcome.Fault)]}");
                Console.Error.WriteLine(outcome.Fault + string.Concat(lines));
            }
        }
    }

    public bool IsMeasured(PairFault fault) => systems.All(system => _outcomes.ContainsKey((system, fault)));

    public void PrintTable(IReadOnlyList<PairFault> faults)
    {
        Console.WriteLine("| fault | count | system | seconds without service | fencings | needless fencings "
            + "| person needed | of those, service down | both hosts lost |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- | --- | --- | --- |");
        foreach (var kind in faults.OrderBy(fault => fault.Kind).GroupBy(fault => fault.KindName))
        {
            PrintRows(kind.Key, [.. kind]);
        }

        PrintRows("**total**", faults);
    }

    private void PrintRows(string name, IReadOnlyList<PairFault> faults)
    {
        foreach (var system in systems)
        {
            var all = faults.Select(fault => _outcomes[(system, fault)]).ToList();
            Console.WriteLine(
                $"| {name} | {all.Count} | {system.Name} | {all.Sum(o => o.WithoutService.TotalSeconds):0} "
                + $"| {all.Sum(o => o.Fencings.Count)} | {all.Sum(o => o.NeedlessFencings)} "
                + $"| {all.Count(o => o.NeededPerson)} | {all.Count(o => o.NeededPerson && !o.IsServing)} "
                + $"| {all.Count(o => o.LostBoth)} |");
        }
    }
}
