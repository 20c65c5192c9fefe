using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>Turns what is declared and what was seen into the cluster that the engine works on.</summary>
internal static class ClusterReader
{
    /// <exception cref="ArgumentException">A node is there twice, or a resource was seen twice on a node.</exception>
    public static Cluster Read(SchedulerInput input, IReadOnlyList<Restriction> restrictions, string? traced = null)
    {
        var configuration = input.Configuration;
        var cluster = new Cluster(configuration.Resources.Count);
        OptionsReader.Read(cluster.Options, input);
        var nodes = NodeReader.Read(cluster, input);
        var resources = new ResourceBuilder(cluster, configuration);
        resources.Build();
        if (traced is not null)
        {
            Trace(cluster, traced);
        }

        new ObservationReader(cluster, configuration, resources).Read(nodes);
        new UtilizationReader(cluster, configuration, resources).Read(nodes);
        ShutdownLocks.Read(cluster, configuration, resources, nodes);
        HiddenCopies.HoldUp(cluster);
        Unfencing.BanFencedNodes(cluster);
        LocationReader.Read(cluster, configuration);
        ColocationReader.Read(cluster, configuration.Colocations);
        OrderReader.Read(cluster, configuration.Orders);
        NeededBases.Leave(cluster);
        foreach (var restriction in restrictions)
        {
            restriction.Apply(cluster);
        }

        return cluster;
    }

    private static void Trace(Cluster cluster, string name)
    {
        var found = cluster.Find(name)
            ?? throw new ArgumentException($"There is no resource or group {name}.", nameof(name));
        var first = found.Primitives().First();
        first.Trace = new ScoreTrace(first);
    }
}
