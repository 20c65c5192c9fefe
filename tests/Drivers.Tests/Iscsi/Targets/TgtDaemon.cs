using System.Diagnostics;

namespace Microkernel.Drivers.Iscsi.Tests.Targets;

/// <summary>A real tgtd of one test, on a control port and an iSCSI port of its own.</summary>
internal sealed class TgtDaemon : IAsyncDisposable
{
    private const string Program = "/usr/sbin/tgtd";
    private static int _started;
    private readonly Process _process;

    private TgtDaemon(Process process, int port) => (_process, Port) = (process, port);

    /// <summary>Its control port, and the port that it listens on.</summary>
    public int Port { get; }

    public static async Task<TgtDaemon> StartAsync()
    {
        Assert.SkipUnless(File.Exists(Program), "tgt is not installed");
        Assert.SkipUnless(Environment.UserName == "root", "only root may run tgtd");
        // tgtd takes control ports up to 32,767.
        var port = 20_000 + (((Environment.ProcessId * 64) + Interlocked.Increment(ref _started)) % 12_000);
        var process = Subprocess.Start(Program, ["-f", "-C", $"{port}", "--iscsi", $"portal=127.0.0.1:{port}"]);
        var daemon = new TgtDaemon(process, port);
        await Eventually.TrueAsync(() => File.Exists($"/var/run/tgtd/socket.{port}"), "tgtd serves");
        return daemon;
    }

    /// <summary>Returns whether tgtd has a file open in such a way that a write ends when it is on the disk.</summary>
    public bool WritesThrough(string path)
    {
        const int Synchronous = 0x1000 | 0x100000;
        var opened = new DirectoryInfo($"/proc/{_process.Id}/fd").EnumerateFileSystemInfos()
            .Single(file => file.LinkTarget == path);
        // "flags:	0104010002", in octal.
        var flags = File.ReadLines($"/proc/{_process.Id}/fdinfo/{opened.Name}")
            .First(line => line.StartsWith("flags:", StringComparison.Ordinal)).Split('\t')[1];
        return (Convert.ToInt32(flags, 8) & Synchronous) == Synchronous;
    }

    public async ValueTask DisposeAsync()
    {
        // It ignores SIGTERM while it has targets.
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        File.Delete($"/var/run/tgtd/socket.{Port}");
        File.Delete($"/var/run/tgtd/socket.{Port}.lock");
    }
}
