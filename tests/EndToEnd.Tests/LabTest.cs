using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

/// <summary>Base of tests that need a lab: skips them with the reason where the machine gives none.</summary>
public abstract class LabTest
{
    /// <summary>
    /// Time for things that take well under a second, on a machine that may stand still for most of it.
    /// </summary>
    protected static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>Gets what cancels the running test.</summary>
    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Builds a lab, or skips the test.</summary>
    protected static Task<Lab> StartLabAsync(LabTopology? topology = null) =>
        TestLab.StartAsync(topology ?? LabTopology.Demo);

    /// <summary>Cuts the power of hosts at once, and turns them on again.</summary>
    protected static async Task BlackOutAsync(IReadOnlyList<Host> hosts)
    {
        await Task.WhenAll(hosts.Select(host => host.KillAsync(Cancellation)));
        foreach (var host in hosts)
        {
            // Turning on a host that is still dying does nothing.
            await Eventually.TrueAsync(async () => !await host.IsOnAsync(Cancellation), $"{host.Name} to be off");
        }

        await Task.WhenAll(hosts.Select(host => host.TurnOnAsync(Cancellation)));
    }
}
