using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>The agents of what may run there are gone from one node, as after a package was removed.</summary>
public sealed record VanishedAgentFault() : Fault("agents vanish")
{
    private const string Folder = "/usr/lib/ocf/resource.d/lab";

    /// <inheritdoc/>
    public override TimeSpan DurationMin => TimeSpan.FromSeconds(4);

    /// <inheritdoc/>
    public override TimeSpan DurationMax => TimeSpan.FromSeconds(12);

    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        (await victim.Host.ExecuteAsync(["mount", "-n", "-t", "tmpfs", "tmpfs", Folder])).EnsureSuccess();
        return new Harm(Name, async () =>
        {
            // A host that has booted meanwhile has them again.
            await victim.Host.ExecuteAsync(["umount", "-n", "--lazy", Folder]);
            await site.CleanUpAsync();
        });
    }
}
