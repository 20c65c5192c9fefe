namespace Simulation.Cluster.Faults;

/// <summary>What only some worlds have, each in one of two: faults that are everywhere hide each other.</summary>
[Flags]
internal enum Hazards
{
    None = 0,

    /// <summary>The first two hosts and the fence device hang on one power strip, and the two hosts on one outlet of it.</summary>
    PowerStrip = 1,

    /// <summary>Agents report once what is not so.</summary>
    Lies = 2,

    /// <summary>A replica that is not active misses what the promoted one writes.</summary>
    StaleData = 4,

    /// <summary>Five to seven hosts where there would be four.</summary>
    ManyHosts = 8,

    /// <summary>Never drawn: the operator asks for all hosts to be fenced at once, the leader among them.</summary>
    AllToBeFenced = 1 << 16,
}
