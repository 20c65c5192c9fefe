using System.Globalization;
using System.Text.RegularExpressions;

namespace Microkernel.Driver;

/// <summary>Sizes of disks and memory, such as "512M", "20G" or "2TiB". All units are powers of 1024.</summary>
public static partial class AgentSize
{
    /// <summary>What a size looks like, for error messages.</summary>
    public const string Expected = "a whole number with the unit M, G or T, such as 20G";

    /// <summary>Returns a size in MiB; null when the text is none.</summary>
    public static long? ParseMiB(string? text) => Form().Match(text ?? "") is { Success: true } match
        ? long.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
            << (10 * "MGT".IndexOf(match.Groups[2].Value, StringComparison.OrdinalIgnoreCase))
        : null;

    /// <summary>Writes a size for people, rounded down to one decimal.</summary>
    public static string Format(long mebibytes)
    {
        var unit = mebibytes >= 1 << 20 ? 2 : mebibytes >= 1 << 10 ? 1 : 0;
        var tenths = (mebibytes * 10) >> (10 * unit);
        return string.Create(CultureInfo.InvariantCulture, $"{tenths / 10m}{"MGT"[unit]}");
    }

    [GeneratedRegex(@"^([1-9][0-9]{0,8})([MGTmgt])(iB)?\z")]
    private static partial Regex Form();
}
