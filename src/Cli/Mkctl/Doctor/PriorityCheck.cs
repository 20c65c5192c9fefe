using System.Globalization;

namespace Microkernel.Cli.Doctor;

/// <summary>
/// Whether the core that runs here is put before other programs: without that a host with too much to do can cost the
/// cluster its quorum.
/// </summary>
internal static class PriorityCheck
{
    private const string Core = "microkerneld", Thread = "raft";

    // Fields of /proc/pid/stat behind the name, proc(5): priority for real time is 40, policy 41, the first here is 3.
    private const int RealTimePriority = 40 - 3, Policy = 41 - 3;
    private const int RoundRobin = 2;

    // capabilities(7): CAP_IPC_LOCK, CAP_SYS_NICE.
    private const int LockMemory = 14, Nice = 23;
    private const string Enable = "sysctl kernel.sched_rt_runtime_us=950000, also in /etc/sysctl.d";

    /// <summary>Looks at the core's threads and, where they are like any other's, for what keeps them so.</summary>
    /// <param name="settings">The settings of this host's core.</param>
    /// <param name="proc">Where the kernel tells of processes.</param>
    public static IEnumerable<Finding> Look(NodeSettings settings, string proc = "/proc")
    {
        if (settings.RealTimePriority == "0")
        {
            return [Finding.Good(
                "priority", "The core's real-time priority is turned off ('realtime-priority: 0').")];
        }

        var cores = Directory.EnumerateDirectories(proc)
            .Where(process => char.IsAsciiDigit(Path.GetFileName(process)[0]) && Text(process, "comm") == Core)
            .ToList();
        return cores.Count == 0 ? WithoutCore(proc) : cores.SelectMany(core => Look(core, proc));
    }

    private static IEnumerable<Finding> WithoutCore(string proc)
    {
        if (Text(proc, "sys/kernel/sched_rt_runtime_us") == "0")
        {
            yield return NoRealTime("The kernel gives real-time threads no time.", Enable);
        }
    }

    private static IEnumerable<Finding> Look(string core, string proc)
    {
        var stat = Directory.Exists(Path.Combine(core, "task"))
            ? Directory.EnumerateDirectories(Path.Combine(core, "task")).Where(task => Text(task, "comm") == Thread)
                .Select(task => Text(task, "stat")).FirstOrDefault(text => text.Contains(')', StringComparison.Ordinal))
            : null;
        var fields = stat?[(stat.LastIndexOf(')') + 2)..].Split(' ');
        if (fields is null || fields.Length <= Policy)
        {
            // An external store: this core keeps no quorum.
            yield break;
        }

        yield return int.Parse(fields[Policy], CultureInfo.InvariantCulture) == RoundRobin
            ? Finding.Good("priority", $"The core keeps the quorum at real-time priority {fields[RealTimePriority]}.")
            : WhyNot(core, proc);
        if (Status(core, "VmLck") is "0 kB" && !Has(core, LockMemory))
        {
            yield return Finding.Warning(
                "priority", "The core is not allowed to lock its memory, which may be swapped out.",
                "Give it the capability IPC_LOCK. In a container, use the security context.");
        }
    }

    private static Finding WhyNot(string core, string proc)
    {
        if (Text(proc, "sys/kernel/sched_rt_runtime_us") == "0")
        {
            return NoRealTime("The kernel gives real-time threads no time.", Enable);
        }

        return Has(core, Nice)
            ? NoRealTime(
                "Its control group has no real-time share, or its threads have so much to do that they gave it up.",
                "On a kernel with CONFIG_RT_GROUP_SCHED give the group of microkerneld a cpu.rt_runtime_us; look at "
                + "'journalctl -u microkerneld' for PriorityRefused and RealTimeThreadBusy.")
            : NoRealTime(
                "It lacks the capability SYS_NICE.",
                    "Give it that capability. In a container, use the security context.");
    }

    private static Finding NoRealTime(string why, string remedy) => Finding.Warning(
        "priority", $"The core runs at normal priority, so a busy host may lose the quorum. {why}", remedy);

    private static bool Has(string process, int capability) =>
        ulong.TryParse(Status(process, "CapEff"), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var set)
        && (set >> capability & 1) != 0;

    private static string Status(string process, string name) => Text(process, "status").Split('\n')
        .FirstOrDefault(line => line.StartsWith(name + ":", StringComparison.Ordinal))?[(name.Length + 1)..].Trim()
        ?? string.Empty;

    /// <summary>Reads a file; a process may have ended, or not be ours to see.</summary>
    private static string Text(string folder, string file)
    {
        try
        {
            return File.ReadAllText(Path.Combine(folder, file)).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return string.Empty;
        }
    }
}
