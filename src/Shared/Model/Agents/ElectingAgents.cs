namespace Microkernel.Model.Agents;

/// <summary>Agents that choose the next primary only after a loss, so their replicas have no promotion score.</summary>
public static class ElectingAgents
{
    /// <summary>Tells whether a resource has one. A gateway that reports on its clients also scores them.</summary>
    public static bool Include(V1.ResourceStatus resource) => resource.Agent is "ocf:heartbeat:mariadb"
        || (resource.Agent is "etcd:gateway" && resource.Instances.All(instance => instance.Detail.Length == 0));
}
