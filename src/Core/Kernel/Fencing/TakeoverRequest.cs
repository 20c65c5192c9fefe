using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>The fence action by which one of two voters fences the other in order to continue alone.</summary>
/// <param name="Node">The other.</param>
/// <param name="Reason">Why.</param>
/// <param name="Alone">This node's authority.</param>
/// <param name="IsWanted">Whether the other is still lost; asked before each attempt.</param>
/// <param name="TakeOver">Takes over, given the devices that verified the other off.</param>
internal sealed record TakeoverRequest(
    string Node, string Reason, LeaderToken Alone, Func<bool> IsWanted, Func<string, Task> TakeOver)
{
    /// <summary>How long the other may fence first.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>
    /// Whether devices may switch the other off. A node that has just booted lets the other boot too.
    /// </summary>
    public bool UsesPower { get; init; } = true;

    /// <summary>
    /// Waits until the other's watchdog must have fired and takes over; false where it gave up. Null: no arbiter is in
    /// use.
    /// </summary>
    public Func<CancellationToken, Task<bool>>? OutlastWatchdog { get; init; }
}
