using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>One fencing. Most properties are for one of two voters, which fences to continue alone.</summary>
/// <param name="Node">The node to fence.</param>
/// <param name="Reason">Why.</param>
/// <param name="Authority">A leader's term, or <see cref="LeaderToken.Alone"/>.</param>
internal sealed record FencingRequest(string Node, string Reason, LeaderToken Authority)
{
    /// <summary>Whether the other is still lost; asked before each attempt.</summary>
    public Func<bool>? IsWanted { get; init; }

    /// <summary>Whether a person has asked for it, while there was no quorum to record that.</summary>
    public bool IsOfPerson { get; init; }

    /// <summary>Whether the devices are asked and switch nothing.</summary>
    public bool OnlyAsks { get; init; }

    /// <summary>Takes over, given the devices that verified the other off. Nothing can be written before.</summary>
    public Func<string, Task>? TakeOver { get; init; }

    /// <summary>Null where it cannot expire. A <see cref="FencingTurn"/> where the other may fence back.</summary>
    public FencingDecision? Decision { get; init; }

    /// <summary>The uptime at which its agents are ended, so that none outlives the turn; null for none.</summary>
    public TimeSpan? AgentsEnd { get; init; }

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
