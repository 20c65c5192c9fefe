using Google.Protobuf.WellKnownTypes;

namespace Microkernel.Notify.Incidents;

/// <summary>Compares timestamps from the clocks of different nodes.</summary>
internal static class Ages
{
    /// <summary>
    /// How far apart they are: a clock that was set back must not hold a message up until it has caught up.
    /// </summary>
    public static TimeSpan Since(this Timestamp now, Timestamp then) => (now - then).ToTimeSpan().Duration();
}
