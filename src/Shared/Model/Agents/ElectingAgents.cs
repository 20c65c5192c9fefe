namespace Microkernel.Model.Agents;

/// <summary>Agents that choose the next primary only after a loss, so their replicas have no promotion score.</summary>
public static class ElectingAgents
{
    /// <summary>Tells whether an agent is one of them.</summary>
    public static bool Include(string? agent) => agent is "etcd:gateway" or "ocf:heartbeat:mariadb";
}
