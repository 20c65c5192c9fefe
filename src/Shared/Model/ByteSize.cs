using System.Globalization;
using System.Text.RegularExpressions;

namespace Microkernel.Model;

/// <summary>Amounts of memory as settings have them: <c>4096</c>, <c>256MiB</c>.</summary>
public static partial class ByteSize
{
    /// <summary>Returns how many bytes a text means.</summary>
    /// <exception cref="FormatException">It is none; the message says what was expected.</exception>
    public static long Parse(string text)
    {
        var match = Form().Match(text);
        if (!match.Success)
        {
            throw new FormatException("expected a number of bytes, KiB, MiB or GiB, such as 256MiB");
        }

        var number = long.Parse(match.Groups[1].ValueSpan, NumberStyles.None, CultureInfo.InvariantCulture);
        return number << match.Groups[2].Value switch { "KiB" => 10, "MiB" => 20, "GiB" => 30, _ => 0 };
    }

    [GeneratedRegex("^([0-9]{1,9}) ?(KiB|MiB|GiB)?$")]
    private static partial Regex Form();
}
