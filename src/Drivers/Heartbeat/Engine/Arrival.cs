namespace Microkernel.Drivers.Heartbeat.Engine;

/// <summary>When a datagram arrived, in monotonic and in running time.</summary>
internal readonly record struct Arrival(TimeSpan Time, TimeSpan Running);
