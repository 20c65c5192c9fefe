using System.Text.RegularExpressions;

namespace Microkernel.Linux;

/// <summary>
/// Takes out what a terminal would obey: what a tool printed ends up in logs, events and statuses that people read.
/// </summary>
public static partial class PrintableText
{
    /// <summary>Returns the text without escape sequences and control characters; tabs and line breaks stay.</summary>
    public static string Of(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return Control().Replace(text, string.Empty);
    }

    // A whole control sequence of ECMA-48, as of a colour; else each character alone, and marks that reverse the
    // direction of writing.
    [GeneratedRegex(@"\x1B\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0B-\x1F\x7F-\x9F\u202A-\u202E\u2066-\u2069]")]
    private static partial Regex Control();
}
