using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster;

/// <summary>What a run simulates; what is not given is drawn from the seed.</summary>
internal sealed record ClusterOptions
{
    public required int Seed { get; init; }

    /// <summary>Hosts, 2 to 64; null: up to 7 are drawn.</summary>
    public int? Hosts { get; init; }

    /// <summary>What the world has beside the faults of all worlds; null: drawn.</summary>
    public Hazards? Hazards { get; init; }

    /// <summary>What the faults aim at, instead of being independent. No hazards are drawn then.</summary>
    public ClusterAim Aim { get; init; }

    /// <summary>How long faults continue, in simulated milliseconds.</summary>
    public int FaultsMs { get; init; } = 120_000;

    /// <summary>
    /// How long the cluster may take to come to rest once the faults end, in simulated milliseconds. An action that is
    /// stuck by then costs the timeouts of a probe and a stop, 300 s each, before its node is fenced.
    /// </summary>
    public int SettleMs { get; init; } = 720_000;

    /// <summary>A mistake that each core makes.</summary>
    public PlantedMistake Mistake { get; init; }

    /// <summary>What happens in the place of random faults; null: none.</summary>
    public Scenario? Scenario { get; init; }

    /// <summary>The steps that the administrator takes; null: all.</summary>
    public IReadOnlyList<int>? Steps { get; init; }

    /// <summary>Tells what happens in words; slow.</summary>
    public bool IsTold { get; init; }

    /// <summary>Shared by all worlds of a run.</summary>
    public Checks.Judgments Judgments { get; } = new();
}
