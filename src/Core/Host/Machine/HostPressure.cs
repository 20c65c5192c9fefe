using System.Globalization;

namespace Microkernel.Core.Machine;

/// <summary>
/// How busy this host's processors are: the kernel's pressure stall information (its documentation, accounting/psi),
/// or, where the kernel was built or started without it, the processes that want to run now.
/// </summary>
/// <param name="time">Measures the time between two readings.</param>
/// <param name="folder">Where /proc is. No disk is behind it, so the kernel's context may read it.</param>
internal sealed class HostPressure(TimeProvider time, string folder = "/proc")
{
    /// <summary>A share over less time than this says little.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private (long At, long StalledMicroseconds)? _last;
    private double _share;

    /// <summary>Share of the time lately in which something waited for a processor, 0 to 1.</summary>
    public double Processors
    {
        get
        {
            var now = time.GetTimestamp();
            if (_last is { } last && time.GetElapsedTime(last.At, now) < Interval)
            {
                return _share;
            }

            var stalled = ReadStalled();
            if (stalled is null)
            {
                _share = ReadRunning();
            }
            else if (_last is { } before)
            {
                _share = (stalled.Value - before.StalledMicroseconds) /
                    time.GetElapsedTime(before.At, now).TotalMicroseconds;
            }

            _last = (now, stalled ?? 0);
            _share = Math.Clamp(_share, 0, 1);
            return _share;
        }
    }

    /// <summary>The line <c>some avg10=0.00 avg60=0.00 avg300=0.00 total=12345</c>; null without one.</summary>
    private long? ReadStalled()
    {
        var line = KernelFile.Read(folder, "pressure/cpu")?.Split('\n')[0];
        return line?.Split("total=") is [_, var text]
            && long.TryParse(text, CultureInfo.InvariantCulture, out var total)
            ? total
            : null;
    }

    /// <summary>
    /// By how much more wants to run than can, as <c>0.20 0.18 0.12 5/310 4711</c> says with its fourth word.
    /// </summary>
    private double ReadRunning()
    {
        var words = KernelFile.Read(folder, "loadavg")?.Split(' ');
        return words is { Length: > 3 } && int.TryParse(
            words[3].Split('/')[0], CultureInfo.InvariantCulture, out var running)
            ? (running - Environment.ProcessorCount) / (double)Environment.ProcessorCount
            : 0;
    }
}
