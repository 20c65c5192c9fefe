using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Harms the networks of a node: one of them, or all.</summary>
/// <param name="Name">For people.</param>
/// <param name="HarmAsync">Does it, on some networks or (when none is named) on all.</param>
public sealed record NetworkFault(string Name, Func<ChaosSite, ChaosNode, string[], Task> HarmAsync) : Fault(Name)
{
    /// <summary>Gets every kind.</summary>
    public static IReadOnlyList<Fault> All { get; } =
    [
        new NetworkFault("network lost", (site, node, on) => site.Lab.Links.IsolateAsync(node.Name, on)),
        new NetworkFault("network lossy", (site, node, on) => site.Lab.Links.LoseAsync(node.Name, 40, on)),
        new NetworkFault("network slow", (site, node, on) => site.Lab.Links.SlowAsync(node.Name, 64, on)),
        new NetworkFault("network one-way", OneWayAsync),
        new FlappingFault(),
    ];

    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        var networks = Draw(victim, random);
        await HarmAsync(site, victim, networks);
        return new Harm($"{Name}: {Named(networks)}", site.Lab.Links.HealAsync);
    }

    /// <summary>Draws one network of a node, or all, which is none named.</summary>
    internal static string[] Draw(ChaosNode victim, Random random)
    {
        var networks = victim.Host.Spec.Networks;
        var drawn = random.Next(networks.Count + 1);
        return drawn == networks.Count ? [] : [networks[drawn]];
    }

    /// <summary>Returns what was drawn, for people.</summary>
    internal static string Named(string[] networks) => networks.Length == 0 ? "all" : networks[0];

    // It is heard and hears nobody.
    private static async Task OneWayAsync(ChaosSite site, ChaosNode victim, string[] networks)
    {
        foreach (var other in site.Nodes.Where(node => node != victim))
        {
            await site.Lab.Links.CutOneWayAsync(other.Name, victim.Name, networks);
        }
    }
}
