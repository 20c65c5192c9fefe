using System.Globalization;

namespace Microkernel.Driver;

/// <summary>A process by its id and start, which together are used once in a boot.</summary>
/// <param name="Id">Its process id.</param>
/// <param name="Start">When it began, in the ticks of <see cref="HostProcess.Now"/>.</param>
public readonly record struct ProcessKey(int Id, long Start);

/// <summary>A living process of this host, as proc_pid_stat(5) shows it.</summary>
public sealed record HostProcess(ProcessKey Key, string Name, char State, int Parent, int Session)
{
    /// <summary>USER_HZ, the same on every architecture that .NET runs on.</summary>
    public const int TicksPerSecond = 100;

    private const int SigHup = 1, SigKill = 9;
    private const int ClockBootTime = 7;
    private const string BootIdPath = "/proc/sys/kernel/random/boot_id";

    /// <summary>Ticks since the boot: the clock of the starts of processes, and the same for every driver.</summary>
    public static long Now
    {
        get
        {
            _ = SystemCalls.GetTime(ClockBootTime, out var time);
            return (time.Seconds * (long)TicksPerSecond) + (time.Nanoseconds / (1_000_000_000 / TicksPerSecond));
        }
    }

    /// <summary>Whether it has a controlling terminal, as the processes of a login have.</summary>
    public bool HasTerminal { get; private init; }

    /// <summary>Tells this boot from others, in which the same keys stood for other processes.</summary>
    internal static string BootId { get; } = File.Exists(BootIdPath) ? File.ReadAllText(BootIdPath).Trim() : "";

    /// <summary>Lists all living processes.</summary>
    public static List<HostProcess> All() =>
    [
        .. Directory.EnumerateDirectories("/proc")
            .Select(path => int.TryParse(Path.GetFileName(path), out var id) ? Find(id) : null).OfType<HostProcess>(),
    ];

    /// <summary>Finds a process; null when there is none, or only a zombie.</summary>
    public static HostProcess? Find(int id)
    {
        if (Read(id, "stat") is not { Length: > 0 } stat)
        {
            return null;
        }

        // The name is in parentheses and may hold anything.
        var close = stat.LastIndexOf(')');
        var fields = stat[(close + 2)..].Split(' ');
        // A process whose first thread has ended shows as a zombie while its other threads still work.
        if (fields[0] is "Z" or "X" && Number(17) <= 1)
        {
            return null;
        }

        var name = stat[(stat.IndexOf('(', StringComparison.Ordinal) + 1)..close];
        return new HostProcess(new ProcessKey(id, Number(19)), name, fields[0][0], (int)Number(1), (int)Number(3))
        {
            HasTerminal = Number(4) != 0,
        };

        long Number(int field) => long.Parse(fields[field], CultureInfo.InvariantCulture);
    }

    /// <summary>Whether it was started with this entry, "NAME=value", in its environment.</summary>
    public bool HasInEnvironment(string entry) =>
        Read(Key.Id, "environ")?.Contains(entry, StringComparison.Ordinal) == true;

    /// <summary>Reads the entries, "NAME=value", that it was started with; empty once it has ended.</summary>
    public string[] ReadEnvironment() => Read(Key.Id, "environ")?.Split('\0') ?? [];

    /// <summary>Reads its <see cref="Linux.ProcessTag"/>; null if it has none, or has ended.</summary>
    public uint? ReadTag() => Linux.ProcessTag.Parse(Read(Key.Id, "limits") ?? "");

    /// <summary>Reads the living children that its first thread has started; none once it has ended.</summary>
    public IEnumerable<HostProcess> ReadChildren() =>
        (Read(Key.Id, $"task/{Key.Id}/children") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(id => Find(int.Parse(id, CultureInfo.InvariantCulture))).OfType<HostProcess>();

    /// <summary>Reads its command line; empty once it has ended.</summary>
    public string[] ReadArguments() => Read(Key.Id, "cmdline")?.Split('\0') ?? [];

    /// <summary>Reads the names of its control groups and of all above them, such as "nginx.service".</summary>
    public string[] ReadControlGroups() =>
        Read(Key.Id, "cgroup")?.Split(['/', '\n'], StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Reads its working directory; null if it has ended, or sees other mounts than this process.</summary>
    public string? ReadDirectory() =>
        ReadLink(Key.Id, "ns/mnt") == ReadLink(Environment.ProcessId, "ns/mnt") ? ReadLink(Key.Id, "cwd") : null;

    /// <summary>
    /// Whether it wants to run, and has waited for a processor at least as long as it has had one. That is true neither
    /// of a process that waits for an answer, nor of one that spins on a quiet host. See the kernel's sched-stats.rst.
    /// </summary>
    public bool IsStarved() => State == 'R' && Read(Key.Id, "schedstat")?.Split(' ') is [var ran, var waited, _]
        && long.Parse(waited, CultureInfo.InvariantCulture) >= long.Parse(ran, CultureInfo.InvariantCulture);

    /// <summary>Sends it SIGKILL, unless it has ended.</summary>
    public void Kill() => Send(SigKill);

    /// <summary>Sends it SIGHUP, unless it has ended.</summary>
    public void HangUp() => Send(SigHup);

    /// <inheritdoc/>
    public override string ToString() => $"{Name} (process {Key.Id}, state {State})";

    /// <summary>Returns the wait status of a process that its parent has yet to collect; else null.</summary>
    internal static int? StatusOfZombie(int id) =>
        Read(id, "stat")?.Split(") ")[^1].Split(' ') is ["Z", ..] and { Length: > 49 } fields
            ? int.Parse(fields[49], CultureInfo.InvariantCulture)
            : null;

    private void Send(int signal)
    {
        if (Find(Key.Id)?.Key == Key)
        {
            _ = SystemCalls.Kill(Key.Id, signal);
        }
    }

    private static string? Read(int id, string file) =>
        UnlessGone(() => System.Text.Encoding.UTF8.GetString(File.ReadAllBytes($"/proc/{id}/{file}")));

    private static string? ReadLink(int id, string link) =>
        UnlessGone(() => new FileInfo($"/proc/{id}/{link}").LinkTarget);

    private static string? UnlessGone(Func<string?> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
