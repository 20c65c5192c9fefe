using System.Globalization;
using System.Text;
using Microkernel.Driver;

namespace Microkernel.Model;

/// <summary>Durations as people write them: <c>500ms</c>, <c>20s</c>, <c>1m30s</c>, <c>2h</c>.</summary>
public static class DurationText
{
    /// <summary>What a message says that is expected.</summary>
    public const string Expected = "a duration with its unit, such as 500ms, 20s, 1m30s or 2h";

    private static readonly (string Unit, decimal Ticks)[] Units =
    [
        ("h", TimeSpan.TicksPerHour),
        ("m", TimeSpan.TicksPerMinute),
        ("s", TimeSpan.TicksPerSecond),
        ("ms", TimeSpan.TicksPerMillisecond),
        ("us", TimeSpan.TicksPerMicrosecond),
        ("ns", TimeSpan.TicksPerMicrosecond / 1000m),
    ];

    /// <summary>Writes a duration with the largest units that fit, exactly.</summary>
    public static string Format(TimeSpan duration)
    {
        if (duration == TimeSpan.Zero)
        {
            return "0s";
        }

        var text = new StringBuilder(duration < TimeSpan.Zero ? "-" : string.Empty);
        var rest = Math.Abs((decimal)duration.Ticks);
        foreach (var (unit, ticks) in Units)
        {
            var count = unit == "ns" ? rest / ticks : decimal.Floor(rest / ticks);
            if (count > 0)
            {
                text.Append(CultureInfo.InvariantCulture, $"{count:0}{unit}");
                rest -= count * ticks;
            }
        }

        return text.ToString();
    }

    /// <summary>Writes a measured time for people, as "0.012 s", "3.8 s" or "2m5s".</summary>
    public static string Measured(TimeSpan time) => time.TotalSeconds switch
    {
        < 1 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0##} s"),
        < 60 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{seconds:F1} s"),
        var seconds => Format(TimeSpan.FromSeconds(Math.Round(seconds))),
    };

    /// <summary>Reads a duration with the units of agents, but without blanks. Only 0 needs no unit.</summary>
    public static bool TryParse(string text, out TimeSpan duration)
    {
        var read = text switch
        {
            "0" => TimeSpan.Zero,
            _ when text.Any(char.IsWhiteSpace) => default(TimeSpan?),
            ['-', .. var length] => -AgentDuration.WithUnits(length),
            _ => AgentDuration.WithUnits(text),
        };
        duration = read.GetValueOrDefault();
        return read is not null;
    }
}
