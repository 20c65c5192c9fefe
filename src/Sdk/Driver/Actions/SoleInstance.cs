using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>
/// Lets one process of a driver act on resources. An instance that is replaced in order has resigned before. One that
/// has not has stalled, and would finish its actions when it continues, so its successor kills it.
/// </summary>
/// <param name="path">The file that names the process that acts.</param>
/// <param name="session">This instance's epoch and generation.</param>
/// <param name="logger">Takes the report of a kill.</param>
internal sealed partial class SoleInstance(string path, DriverSession session, ILogger logger) : IDisposable
{
    /// <summary>A killed process that lasts longer hangs in the kernel, and runs none of its own code again.</summary>
    private const int EndPatienceTicks = 2 * HostProcess.TicksPerSecond;

    /// <summary>Where a process id has its meaning.</summary>
    private readonly string _scope = $"{HostProcess.BootId}/{new FileInfo("/proc/self/ns/pid").LinkTarget}";

    private readonly NamespaceLock _namespace =
        new(Path.GetDirectoryName(path)!, $"{new FileInfo("/proc/self/ns/pid").LinkTarget}");

    private ProcessKey _killed;

    /// <summary>Whether an instance that this one cannot kill has not resigned.</summary>
    public bool HasUnseenRival => _namespace.IsHeldElsewhere;

    /// <summary>When a predecessor was killed, in the ticks of <see cref="HostProcess.Now"/>; 0 for never.</summary>
    public long KilledAt { get; private set; }

    /// <summary>Whether a predecessor has just been killed, and is still there.</summary>
    public bool AwaitsPredecessor =>
        HostProcess.Now < KilledAt + EndPatienceTicks && HostProcess.Find(_killed.Id)?.Key == _killed;

    public void TakeOver() => Try(() =>
    {
        Try(_namespace.Take);
        if (ReadHolder() is { } holder && holder.Process.Key.Id != Environment.ProcessId)
        {
            // This instance may be the one that has stalled, with its activation in its socket.
            if ((holder.Epoch, holder.Generation).CompareTo((session.CoreEpoch, session.Generation)) >= 0)
            {
                return;
            }

            holder.Process.Kill();
            _killed = holder.Process.Key;
            KilledAt = HostProcess.Now;
            LogKilled(logger, _killed.Id);
        }

        var self = HostProcess.Find(Environment.ProcessId)?.Key;
        WholeFile.Write(path, $"{_scope} {self?.Id} {self?.Start} {session.CoreEpoch} {session.Generation}");
    });

    public void Dispose() => _namespace.Dispose();

    public void Resign() => Try(() =>
    {
        _namespace.Dispose();
        if (ReadHolder()?.Process.Key.Id == Environment.ProcessId)
        {
            File.Delete(path);
        }
    });

    private static void Try(Action useFile)
    {
        try
        {
            useFile();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            // A full file system must not keep this instance from stopping resources.
        }
    }

    private static ulong Number(string text) => ulong.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Returns null unless the file names a process that lives.</summary>
    private (HostProcess Process, ulong Epoch, ulong Generation)? ReadHolder()
    {
        var fields = File.Exists(path) ? File.ReadAllText(path).Split(' ') : [];
        if (fields is not [var scope, var id, var start, var epoch, var generation, ..] || scope != _scope)
        {
            return null;
        }

        var process = HostProcess.Find((int)Number(id));
        return process?.Key.Start == (long)Number(start) ? (process, Number(epoch), Number(generation)) : null;
    }

    [LoggerMessage(
        191, LogLevel.Warning, "Killing process {Id}, an earlier instance of this driver that has not handed over",
        EventName = "PredecessorKilled")]
    private static partial void LogKilled(ILogger logger, int id);
}
