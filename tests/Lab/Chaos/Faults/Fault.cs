using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Something that breaks on a node, and is repaired after a while.</summary>
/// <param name="Name">For people, as "kill -9 of the core".</param>
public abstract record Fault(string Name)
{
    /// <summary>Gets how long it lasts at least, so that it can be noticed at all.</summary>
    public virtual TimeSpan DurationMin => TimeSpan.FromMilliseconds(200);

    /// <summary>Gets how long it lasts at most.</summary>
    public virtual TimeSpan DurationMax => TimeSpan.FromSeconds(6);

    /// <summary>Breaks it.</summary>
    /// <param name="site">The cluster.</param>
    /// <param name="victim">The node.</param>
    /// <param name="random">What the details are drawn from.</param>
    public abstract Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random);
}

/// <summary>What was done.</summary>
/// <param name="What">In words.</param>
/// <param name="MendAsync">
/// Repairs it, where that takes somebody. The victim may have been switched off and on again meanwhile.
/// </param>
public sealed record Harm(string What, Func<Task>? MendAsync = null);
