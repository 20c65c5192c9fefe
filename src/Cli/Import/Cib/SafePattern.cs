using System.Text.RegularExpressions;

namespace Microkernel.Import.Cib;

/// <summary>Patterns of the file: matched in bounded time whatever they are.</summary>
internal static class SafePattern
{
    // What is not done by then matches nothing, so a host that is busy must not get there.
    private static readonly TimeSpan TimeMax = TimeSpan.FromSeconds(10);

    /// <summary>Tells whether a text matches a POSIX extended expression somewhere; a bad one matches
    /// nothing.</summary>
    public static bool IsMatch(string pattern, string text) => Match(pattern, text) is not null;

    /// <summary>Returns where a text matches; null when nowhere.</summary>
    public static Match? Match(string pattern, string text)
    {
        try
        {
            var match = Regex.Match(
                text, pattern, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant, TimeMax);
            return match.Success ? match : null;
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException or RegexMatchTimeoutException)
        {
            return null;
        }
    }
}
