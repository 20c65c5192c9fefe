using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.Doctor;
using Microkernel.Linux;

namespace Microkernel.Cli.Reports;

/// <summary>
/// What this host tells: its system, networks and logs. Never a key, and no command line of other programs.
/// </summary>
internal static class HostParts
{
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromSeconds(20);

    private static readonly string[] Files =
    [
        "/etc/os-release", "/proc/version", "/proc/uptime", "/proc/loadavg", "/proc/meminfo", "/proc/mounts",
        "/proc/modules",
        "/proc/net/dev", NodeSetup.DefaultFile,
    ];

    private static readonly (string Name, string Program, string[] Arguments)[] Tools =
    [
        ("addresses", "/usr/sbin/ip", ["-details", "address"]),
        ("routes", "/usr/sbin/ip", ["route", "show", "table", "all"]),
        ("neighbours", "/usr/sbin/ip", ["neighbour"]),
        ("sockets", "/usr/bin/ss", ["-lntup"]),
        ("processes", "/usr/bin/ps", ["-eo", "pid,ppid,stat,etime,rss,ni,comm"]),
        ("disks", "/usr/bin/df", ["-h"]),
        ("kernel-log", "/usr/bin/dmesg", ["--level", "emerg,alert,crit,err,warn"]),
        ("journal", "/usr/bin/journalctl",
            [
                "--no-pager", "--lines", "4000", "--unit", "microkerneld", "--unit", "microkernel-driver-*", "--unit",
                "microkernel-notify",
            ]),
    ];

    /// <summary>Returns what can be read here.</summary>
    public static IEnumerable<ReportPart> All()
    {
        var settings = NodeSettings.Read();
        var drivers = Directory.Exists("/etc/microkernel/drivers.d")
            ? Directory.EnumerateFiles("/etc/microkernel/drivers.d")
            : [];
        return
        [
            .. Files.Concat(drivers).Where(File.Exists).Select(file =>
                new ReportPart($"host{file}", cancel => File.ReadAllTextAsync(file, cancel))),
            .. Tools.Where(tool => File.Exists(tool.Program)).Select(tool =>
                new ReportPart($"host/{tool.Name}.txt", cancel => RunAsync(tool.Program, tool.Arguments, cancel))),
            new ReportPart("host/metrics.txt", cancel => MetricsAsync(settings.MetricsPort, cancel)),
        ];
    }

    private static async Task<string> RunAsync(string program, string[] arguments, CancellationToken cancellation)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(ToolTimeout);
        var result = await Tool.RunAsync(
            new ToolRun { Path = program, Arguments = arguments, SeparateOutput = true }, deadline.Token);
        return result.ExitCode == 0
            ? result.StandardOutput
            : $"{result.StandardOutput}\n{program} {result.Ending}: {result.Output}\n";
    }

    private static async Task<string> MetricsAsync(int port, CancellationToken cancellation)
    {
        using var client = new HttpClient { Timeout = ToolTimeout };
        return await client.GetStringAsync(new Uri($"http://127.0.0.1:{port}/metrics"), cancellation);
    }
}
