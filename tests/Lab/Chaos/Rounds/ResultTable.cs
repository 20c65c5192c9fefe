namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>Sums a campaign up as markdown: a line for each fault.</summary>
public static class ResultTable
{
    /// <summary>Returns the lines.</summary>
    public static IEnumerable<string> Lines(IEnumerable<RoundResult> results) =>
    [
        "| fault | rounds | all well again after, median and worst | broken promises |",
        "| --- | --- | --- | --- |",
        .. results.GroupBy(result => result.Round.Fault.Name)
            .OrderBy(fault => fault.Key, StringComparer.Ordinal).Select(Line),
    ];

    private static string Line(IGrouping<string, RoundResult> fault)
    {
        double[] times = [.. fault.Select(result => result.Recovery?.Time.TotalSeconds).OfType<double>().Order()];
        var time = times.Length == 0 ? "never" : $"{times[times.Length / 2]:0.0} s, {times[^1]:0.0} s";
        return $"| {fault.Key} | {fault.Count()} | {time} | {fault.Sum(result => result.Violations.Count)} |";
    }
}
