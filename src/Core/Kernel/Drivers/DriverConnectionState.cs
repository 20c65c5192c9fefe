using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>The state of a driver instance as its core sees it.</summary>
/// <param name="State">Whether it acts, observes, or cannot be used.</param>
/// <param name="Reason">Why it cannot be used; otherwise empty.</param>
/// <param name="Since">When it came into this state.</param>
/// <param name="Generation">Generation under which it acts or observes; 0 before it was greeted.</param>
/// <param name="Began">The same moment by the monotonic clock.</param>
internal sealed record DriverConnectionState(
    DriverState State, string Reason, DateTimeOffset Since, ulong Generation, long Began);
