using System.Globalization;

namespace Microkernel.Linux;

/// <summary>
/// The weight of this process' session. Where the kernel groups processes by session (autogroup of sched(7)), the nice
/// level of a thread counts only within its session, and each agent that runs in one of its own weighs as much as we
/// do.
/// </summary>
internal static class SessionWeight
{
    private const string IsGrouping = "/proc/sys/kernel/sched_autogroup_enabled";
    private const string Own = "/proc/self/autogroup";

    /// <summary>
    /// Sets it by a nice level; returns why that was refused, null when it was not or does not matter.
    /// </summary>
    public static string? Set(int nice)
    {
        try
        {
            // With a terminal it is an administrator's session, whose other programs are none of ours.
            if (!File.Exists(Own) || File.ReadAllText(IsGrouping).Trim() != "1" || HasTerminal())
            {
                return null;
            }

            using var file = new FileStream(Own, FileMode.Open, FileAccess.Write);
            file.Write(System.Text.Encoding.ASCII.GetBytes(nice.ToString(CultureInfo.InvariantCulture)));
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.Message;
        }
    }

    /// <summary>Field 7 of /proc/pid/stat (proc(5)); the name before it may contain anything.</summary>
    private static bool HasTerminal()
    {
        var stat = File.ReadAllText("/proc/self/stat");
        return stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[4] != "0";
    }
}
