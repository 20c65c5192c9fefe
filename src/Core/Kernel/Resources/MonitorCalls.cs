using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Model;

namespace Microkernel.Kernel.Resources;

/// <summary>Writes and reads a recurring monitor in a request to a driver.</summary>
internal static class MonitorCalls
{
    private const string Interval = "interval";

    public static ExecuteRequest Of(RecurringMonitor monitor, TimeSpan timeout, string? role)
    {
        var call = new ExecuteRequest
        {
            Action = ResourceAction.Monitor,
            OperationId = Guid.NewGuid().ToString("N"),
            Timeout = timeout.ToDuration(),
        };
        if (monitor.Interval > TimeSpan.Zero)
        {
            call.Meta[Interval] = ((long)monitor.Interval.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
        }

        if (role is not null)
        {
            call.Meta["role"] = role;
        }

        if (monitor.Depth > 0)
        {
            call.Meta["check-level"] = monitor.Depth.ToString(CultureInfo.InvariantCulture);
        }

        return call;
    }

    /// <summary>The time between two such calls; null for one that does not recur.</summary>
    public static TimeSpan? IntervalOf(ExecuteRequest call) =>
        call.Action == ResourceAction.Monitor && call.Meta.TryGetValue(Interval, out var milliseconds)
            ? TimeSpan.FromMilliseconds(long.Parse(milliseconds, CultureInfo.InvariantCulture))
            : null;
}
