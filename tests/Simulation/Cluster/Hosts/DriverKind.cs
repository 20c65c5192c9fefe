using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>What a simulated driver does.</summary>
internal sealed record DriverKind(string Name, params Capability[] Capabilities)
{
    public static readonly DriverKind Agents = new("agents", Capability.Resources),
        Fencing = new("fencing", Capability.Fencing),
        Heartbeat = new("heartbeat", Capability.Heartbeat),
        All = new("model", Capability.Resources, Capability.Fencing, Capability.Heartbeat, Capability.Files);

    public static readonly DriverKind Arbiter = new("arbiter", Capability.Arbiter);

    /// <summary>It is idle unless a File is declared.</summary>
    public static readonly DriverKind Files = new("files", Capability.Files);

    /// <summary>Adds a scenario's own services and work to each instance.</summary>
    public Action<SimulatedDriver, TimeProvider>? Extend { get; init; }

    public string[]? OwnClasses { get; init; }

    public bool CanIdle => !Capabilities.Contains(Capability.Heartbeat);

    public IEnumerable<string> AgentClasses => OwnClasses ??
        Capabilities.Where(one => one is Capability.Resources or Capability.Fencing)
            .Select(one => one == Capability.Fencing ? "fence" : "model");
}
