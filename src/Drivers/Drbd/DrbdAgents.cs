using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>Puts the driver's parts together.</summary>
internal static class DrbdAgents
{
    /// <summary>The operation's own timeout ends a tool earlier.</summary>
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromHours(1);

    private static readonly TimeSpan HealthInterval = TimeSpan.FromSeconds(10);

    public static FixedAgentClass<IResourceAgent> Create(
        DriverSetup setup, string folder, string client, string stateFolder)
    {
        var drbdsetup = new HostTool("drbdsetup", "drbd-utils", ToolTimeout);
        var module = new DrbdModule(new HostTool("modprobe", "kmod", ToolTimeout), drbdsetup);
        var agent = new DrbdAgent(
            folder, new FenceHandler(client, stateFolder), module, new SplitBrains(stateFolder), setup.State,
            setup.Session);
        DrbdMetrics.Observe(agent);
        _ = new HealthWatch(
            setup.State, HealthInterval,
            () => drbdsetup.Problem,
            () => ProblemOf(agent));
        return new FixedAgentClass<IResourceAgent>("drbd", [agent]);
    }

    private static string? ProblemOf(DrbdAgent agent)
    {
        var problems = agent.Resources.Select(resource => resource.Problem).OfType<string>().ToList();
        return problems.Count == 0 ? null : string.Join("; ", problems);
    }
}
