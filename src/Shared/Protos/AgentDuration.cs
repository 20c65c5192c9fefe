using System.Globalization;
using System.Text.RegularExpressions;

namespace Microkernel.Driver;

/// <summary>Times as agents write them: "20s", "1m30s", "5min", "1500ms"; a bare number is seconds.</summary>
public static partial class AgentDuration
{
    // Ten thousand years is the bound of google.protobuf.Duration.
    private const decimal TicksMax = 315_576_000_000m * TimeSpan.TicksPerSecond;

    /// <summary>Reads a time; false when it is none, or longer than a year.</summary>
    public static bool TryParse(string? text, out TimeSpan value)
    {
        var plain = (text ?? "").Trim().ToLowerInvariant();
        var read = WithUnits(plain.All(char.IsAsciiDigit) ? plain + "s" : plain);
        var isValid = read <= TimeSpan.FromDays(366);
        value = isValid ? read.GetValueOrDefault() : default;
        return isValid;
    }

    /// <summary>Reads numbers that each have a unit in lower case; null for anything else.</summary>
    public static TimeSpan? WithUnits(string text)
    {
        var match = Form().Match(text);
        var ticks = 0m;
        foreach (var (number, unit) in match.Groups[1].Captures.Zip(match.Groups[2].Captures))
        {
            var count = decimal.Parse(number.ValueSpan, CultureInfo.InvariantCulture);
            if (count > (TicksMax - ticks) / TicksOf(unit.Value))
            {
                return null;
            }

            ticks += count * TicksOf(unit.Value);
        }

        return match.Success ? TimeSpan.FromTicks((long)decimal.Round(ticks)) : null;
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

    private static decimal TicksOf(string unit) => unit switch
    {
        "ns" => 1m / TimeSpan.NanosecondsPerTick,
        "us" or "usec" => TimeSpan.TicksPerMicrosecond,
        "ms" or "msec" => TimeSpan.TicksPerMillisecond,
        "m" or "min" => TimeSpan.TicksPerMinute,
        "h" or "hr" => TimeSpan.TicksPerHour,
        "d" => TimeSpan.TicksPerDay,
        "w" => 7 * TimeSpan.TicksPerDay,
        _ => TimeSpan.TicksPerSecond,
    };

    // Each part is atomic, and takes its number whole: a long text that is no time would else be tried in all its
    // divisions.
    [GeneratedRegex(
        @"^(?>([0-9]{1,20}(?:\.[0-9]{0,19})?|\.[0-9]{1,19})\s*(ns|usec|us|msec|ms|sec|s|min|m|hr|h|d|w)\s*)+\z")]
    private static partial Regex Form();
}
