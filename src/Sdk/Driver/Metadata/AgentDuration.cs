using System.Globalization;
using System.Text.RegularExpressions;

namespace Microkernel.Driver;

/// <summary>Times as agents write them: "20s", "1m30s", "5min", "1500ms"; a bare number is seconds.</summary>
public static partial class AgentDuration
{
    /// <summary>Reads a time; false when it is none, or longer than a year.</summary>
    public static bool TryParse(string? text, out TimeSpan value)
    {
        value = default;
        var match = Form().Match(text ?? "");
        var (numbers, units) = (match.Groups[1].Captures, match.Groups[2].Captures);
        // Several parts need a unit each: "1m30" could be read in two ways.
        if (!match.Success || (units.Count > 1 && units.Any(unit => unit.Length == 0)))
        {
            return false;
        }

        var seconds = numbers.Zip(units, (number, unit) =>
            double.Parse(number.ValueSpan, CultureInfo.InvariantCulture) * UnitSeconds(unit.Value)).Sum();
        if (seconds > 366 * 86_400.0)
        {
            return false;
        }

        value = TimeSpan.FromSeconds(seconds);
        return true;
    }

    /// <summary>Writes a time as people do, to the millisecond: "1m30s", "500ms".</summary>
    public static string Format(TimeSpan value)
    {
        (string Unit, int Count)[] parts =
        [
            ("d", value.Days), ("h", value.Hours), ("m", value.Minutes), ("s", value.Seconds),
            ("ms", value.Milliseconds),
        ];
        var text = string.Concat(parts.Where(part => part.Count > 0).Select(part => $"{part.Count}{part.Unit}"));
        return text.Length > 0 ? text : "0s";
    }

    private static double UnitSeconds(string unit) => unit.ToLowerInvariant() switch
    {
        "us" or "usec" => 1e-6,
        "ms" or "msec" => 1e-3,
        "m" or "min" => 60,
        "h" or "hr" => 3600,
        "d" => 86_400,
        "w" => 7 * 86_400,
        _ => 1,
    };

    // Each part is atomic, and takes its number whole: a long text that is no time would else be tried in all its
    // divisions.
    [GeneratedRegex(
        @"^\s*(?>([0-9]{1,18})(?![0-9])\s*(usec|us|msec|ms|sec|s|min|m|hr|h|d|w|)\s*)+\z", RegexOptions.IgnoreCase)]
    private static partial Regex Form();
}
