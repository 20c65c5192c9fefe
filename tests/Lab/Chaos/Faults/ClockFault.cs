using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Sets a node's time of day wrong by hours, and right again.</summary>
/// <param name="Hours">How far; before the true time when negative.</param>
public sealed record ClockFault(int Hours) : Fault($"clock {Hours:+0;-0} h")
{
    /// <inheritdoc/>
    public override TimeSpan DurationMin => TimeSpan.FromSeconds(3);

    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        await victim.SetClockAsync(TimeSpan.FromHours(Hours));
        return new Harm(Name, () => victim.SetClockAsync(TimeSpan.Zero));
    }
}
