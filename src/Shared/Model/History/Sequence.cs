namespace Microkernel.Model.History;

/// <summary>Numbers of records: microseconds since 1970, so that they rise with time on every node.</summary>
public static class Sequence
{
    /// <summary>Returns the lowest number of a moment.</summary>
    public static long Of(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Returns the moment of a number.</summary>
    public static DateTimeOffset TimeOf(long sequence) => DateTimeOffset.UnixEpoch.AddMicroseconds(sequence);
}
