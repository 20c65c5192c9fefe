using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Cli.Output;

/// <summary>Words silences and acknowledgements.</summary>
internal static class SilenceText
{
    /// <summary>Returns what it covers, as "MK-DRILL web".</summary>
    public static string Subject(Silence silence) =>
        $"{silence.Code} {silence.Object}".Trim() is [_, ..] named ? named : "all problems";

    /// <summary>Returns what it covers, who has set it, until when and why.</summary>
    public static string Line(Silence silence, Func<Timestamp, DateTimeOffset> toLocal) => SafeText.Line(
        $"{Subject(silence)}: " + (silence.Until is { } until
            ? string.Create(CultureInfo.InvariantCulture, $"silenced until {toLocal(until):yyyy-MM-dd HH:mm}")
            : "acknowledged")
        + $" by {silence.By}{(silence.Reason.Length > 0 ? $": {silence.Reason}" : "")}");
}
