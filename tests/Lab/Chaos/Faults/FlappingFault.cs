using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>A network that goes and comes, several times a second.</summary>
public sealed record FlappingFault() : Fault("network flapping")
{
    /// <inheritdoc/>
    public override Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        var networks = NetworkFault.Draw(victim, random);
        var pauses = Enumerable.Range(0, 20).Select(_ => TimeSpan.FromMilliseconds(random.Next(50, 700))).ToArray();
        var flapping = new Activity(end => FlapAsync(site, victim, networks, pauses, end));
        return Task.FromResult(new Harm($"{Name}: {NetworkFault.Named(networks)}", async () =>
        {
            await flapping.DisposeAsync();
            await site.Lab.Links.HealAsync();
        }));
    }

    private static async Task FlapAsync(
        ChaosSite site, ChaosNode victim, string[] networks, TimeSpan[] pauses, CancellationToken end)
    {
        for (var turn = 0; !end.IsCancellationRequested; turn++)
        {
            await (turn % 2 == 0
                ? site.Lab.Links.IsolateAsync(victim.Name, networks)
                : site.Lab.Links.HealAsync());
            await Task.Delay(pauses[turn % pauses.Length], end)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
