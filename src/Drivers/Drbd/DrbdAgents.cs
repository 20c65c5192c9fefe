using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>Puts the driver's parts together.</summary>
internal static class DrbdAgents
{
    private static readonly TimeSpan HealthInterval = TimeSpan.FromSeconds(10);

    public static FixedAgentClass<IResourceAgent> Create(DriverSetup setup, string folder, DrbdParts parts)
    {
        var agent = new DrbdAgent(folder, parts, setup.State, setup.Session);
        DrbdMetrics.Observe(agent);
        PoolMetrics.Observe();
        _ = new HealthWatch(
            setup.State, HealthInterval,
            () => DrbdParts.Drbdsetup.Problem,
            () => ProblemOf(agent));
        var volumes = new VolumeAgent(folder, parts, agent, setup);
        return new FixedAgentClass<IResourceAgent>("drbd", agent, new PoolAgent(parts, volumes, setup), volumes);
    }

    private static string? ProblemOf(DrbdAgent agent)
    {
        var problems = agent.Resources.Select(resource => resource.Problem).OfType<string>().ToList();
        return problems.Count == 0 ? null : string.Join("; ", problems);
    }
}
