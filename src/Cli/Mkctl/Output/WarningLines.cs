using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Output;

/// <summary>Keeps long lists of warnings short.</summary>
internal static class WarningLines
{
    private const int WarningsMax = 5;

    /// <summary>Writes the first of some warnings, and counts the rest.</summary>
    public static void Warn(CommandSession session, IEnumerable<string> warnings)
    {
        foreach (var warning in Few(warnings))
        {
            session.Remark($"warning: {warning}", Tone.Warning);
        }
    }

    /// <summary>Returns the first of some lines, and one that counts the rest.</summary>
    public static List<string> Few(IEnumerable<string> lines)
    {
        var all = lines.Distinct().ToList();
        return all.Count <= WarningsMax + 1
            ? all
            : [.. all.Take(WarningsMax), $"and {all.Count - WarningsMax} more: see 'mkctl plan'"];
    }
}
