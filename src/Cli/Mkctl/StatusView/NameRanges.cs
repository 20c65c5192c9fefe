using System.Globalization;

namespace Microkernel.Cli.StatusView;

/// <summary>Shortens a list of numbered names, as "n1 to n12, n14".</summary>
internal static class NameRanges
{
    private const int RangeMin = 3;

    /// <summary>Returns sorted names, three or more in a row as a range, and of too many only the first.</summary>
    public static string Of(IReadOnlyList<string> names)
    {
        List<List<string>> runs = [];
        foreach (var name in names)
        {
            if (runs.Count == 0 || Next(runs[^1][^1]) != name)
            {
                runs.Add([]);
            }

            runs[^1].Add(name);
        }

        var parts = runs.SelectMany(run => run.Count < RangeMin
            ? run.Select(name => (Text: name, Count: 1))
            : [($"{run[0]} to {run[^1]}", run.Count)]).ToList();
        var named = parts.Count <= Repetition.NamedMax + 1 ? parts : parts[..Repetition.NamedMax];
        var rest = names.Count - named.Sum(part => part.Count);
        return string.Join(", ", named.Select(part => part.Text)) + (rest > 0 ? $" and {rest} more" : "");
    }

    /// <summary>Returns the name with its last number one higher, as wide as before; null where it has none.</summary>
    private static string? Next(string name)
    {
        var end = name.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        var start = name.AsSpan(0, end).LastIndexOfAnyExceptInRange('0', '9') + 1;
        return uint.TryParse(name.AsSpan(start..end), CultureInfo.InvariantCulture, out var number)
            ? name[..start] + (number + 1L).ToString(CultureInfo.InvariantCulture).PadLeft(end - start, '0')
                + name[end..]
            : null;
    }
}
