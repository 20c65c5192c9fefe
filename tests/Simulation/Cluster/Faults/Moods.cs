using Microkernel.Driver.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Faults;

/// <summary>The moods that agents and the power switch are in.</summary>
internal sealed class Moods(ClusterWorld world)
{
    private readonly Dictionary<(string Host, string Resource, ResourceAction Action), AgentMood> _once = [];

    /// <summary>Moods that stay.</summary>
    public Dictionary<(string Host, string Resource, ResourceAction Action), AgentMood> Always { get; } = [];

    /// <summary>How often a start or stop of what declares long timeouts takes long, in percent.</summary>
    public int LongPercent { get; set; }

    /// <summary>Whether the drivers wait for a processor too, and so cannot report that their agents do.</summary>
    public bool StarvesDrivers { get; set; }

    public PowerMood Power { get; set; }

    public bool RefusesPowerOn { get; set; }

    /// <summary>Takes the place of the power switch, where a scenario sets it.</summary>
    public SimulatedBoards? Boards { get; set; }

    /// <summary>The login of the fence devices that have an address; null if they need none.</summary>
    public SimulatedLogins? Logins { get; set; }

    /// <summary>
    /// Whether the first two hosts hang on one outlet. It ends with the faults: who fences the other goes off with it.
    /// </summary>
    public bool SharesOutlet { get; private set; } = world.Has(Hazards.PowerStrip);

    /// <summary>How often an agent is in some mood without any reason, in percent.</summary>
    public int TroublePercent { get; set; }

    /// <summary>Has an agent's next action of a kind happen in a mood.</summary>
    public void Set(SimulatedHost host, string resource, ResourceAction action, AgentMood mood) =>
        _once[(host.Name, resource, action)] = mood;

    /// <summary>The mood for one action.</summary>
    public AgentMood Take(SimulatedHost host, string resource, ResourceAction action)
    {
        var mood = _once.Remove((host.Name, resource, action), out var set)
            || Always.TryGetValue((host.Name, resource, action), out set) ? set
            : world.Random.Next(100) < TroublePercent ? (AgentMood)world.Random.Next(4)
            : action is ResourceAction.Start or ResourceAction.Stop && ClusterManifest.Slow.Contains(resource)
                && world.HazardRandom.Next(100) < LongPercent ? AgentMood.Long
            : AgentMood.Well;
        if (mood is not (AgentMood.Well or AgentMood.Slow or AgentMood.Long or AgentMood.Starved))
        {
            world.Harm.Troubled(host);
        }

        return mood;
    }

    /// <summary>All is well from now on.</summary>
    public void Mend()
    {
        _once.Clear();
        Always.Clear();
        LongPercent = 0;
        Boards = null;
        Logins = null;
        (Power, SharesOutlet, TroublePercent) = (PowerMood.Well, false, 0);
    }
}
