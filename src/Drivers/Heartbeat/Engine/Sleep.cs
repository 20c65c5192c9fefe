namespace Microkernel.Drivers.Heartbeat.Engine;

/// <summary>A time in which the engine leaves datagrams unread on purpose.</summary>
/// <param name="From">Its beginning, in monotonic time.</param>
/// <param name="Running">Its beginning, in running time.</param>
/// <param name="Until">Its planned end.</param>
internal readonly record struct Sleep(TimeSpan From, TimeSpan Running, TimeSpan Until)
{
    /// <summary>Dates a datagram; null outside of the sleep, as after a stall or a step of the clock.</summary>
    public Arrival? Date(TimeSpan time) =>
        time >= From && time <= Until ? new Arrival(time, Running + (time - From)) : null;
}
