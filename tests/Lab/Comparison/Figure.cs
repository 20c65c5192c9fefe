namespace Microkernel.EndToEnd.Comparison;

/// <summary>A row of the table, for one cluster manager.</summary>
internal sealed record Figure(string Name, string Value)
{
    /// <summary>Returns the median of some times, and their range.</summary>
    public static Figure Spread(string name, List<double> milliseconds) => Of(
        name,
        $"{milliseconds.Order().ElementAt(milliseconds.Count / 2):N0} ms ({milliseconds.Min():N0} to {milliseconds.Max():N0})");

    public static Figure Of(string name, FormattableString value) => new(name, FormattableString.Invariant(value));
}
