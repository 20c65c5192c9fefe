using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Kernel;

/// <summary>The kernel's side of DRBD: its module, and what it says of resources.</summary>
internal sealed class DrbdModule(HostTool modprobe, HostTool drbdsetup)
{
    private const string VersionFile = "/sys/module/drbd/version";
    private static readonly TimeSpan ShareTime = TimeSpan.FromSeconds(2);

    private long _readings;
    private volatile Reading? _last;

    /// <summary>Whether the module is there.</summary>
    public static bool IsLoaded => File.Exists(VersionFile);

    /// <summary>Whether it is that of DRBD 9.</summary>
    public static bool IsNine =>
        IsLoaded && !File.ReadAllText(VersionFile).StartsWith("8.", StringComparison.Ordinal);

    /// <summary>Loads the module unless it is there.</summary>
    /// <exception cref="ResourceActionException">The kernel has none; the reason is modprobe's.</exception>
    public async Task LoadAsync(CancellationToken deadline)
    {
        if (IsLoaded)
        {
            return;
        }

        var result = await modprobe.TryRunAsync(deadline, "drbd");
        if (result.ExitCode != 0)
        {
            throw modprobe.Failure(result, ["drbd"], Outcome.FailedHere);
        }
    }

    /// <summary>Asks how a resource stands; null when the kernel has none of that name.</summary>
    /// <param name="resource">Its name.</param>
    /// <param name="deadline">Ends the tool.</param>
    /// <param name="mayShare">Whether the last reading is enough, if it is recent and no event has come since. Each
    /// event has all resources looked at, and one reading holds them all.</param>
    public async Task<DrbdState?> LookAsync(string resource, CancellationToken deadline, bool mayShare = false)
    {
        if (!IsLoaded)
        {
            return null;
        }

        if (mayShare && _last is { } last && last.Number == Interlocked.Read(ref _readings)
            && Stopwatch.GetElapsedTime(last.Time) < ShareTime && last.StateOf(resource) is { } shared)
        {
            return shared;
        }

        var number = Interlocked.Increment(ref _readings);
        var isJson = IsNine;
        var text = isJson ? await drbdsetup.RunAsync(deadline, "status", "--json") : "";
        if (!isJson || !StatusReader.TryRead(text, resource, out var state))
        {
            isJson = false;
            text = await drbdsetup.RunAsync(deadline, "events2", "--now", "--statistics");
            state = EventReader.Read(text, resource);
        }

        _last = new Reading(number, Stopwatch.GetTimestamp(), text, isJson);
        return state;
    }

    /// <summary>Makes the next look ask the kernel.</summary>
    public void ForgetReading() => Interlocked.Increment(ref _readings);

    private sealed record Reading(long Number, long Time, string Text, bool IsJson)
    {
        public DrbdState? StateOf(string resource) => !IsJson ? EventReader.Read(Text, resource)
            : StatusReader.TryRead(Text, resource, out var state) ? state
            : null;
    }
}
