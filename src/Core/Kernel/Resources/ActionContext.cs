using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>What is needed, beside the resource's record, to interpret an agent's result.</summary>
/// <param name="BootId">This boot of the node.</param>
/// <param name="Now">The time.</param>
internal sealed record ActionContext(string BootId, DateTimeOffset Now)
{
    /// <summary>The time by the monotonic clock of this boot.</summary>
    public TimeSpan Uptime { get; init; }

    /// <summary>Whether this node leaves the cluster in order.</summary>
    public bool Leaves { get; init; }

    /// <summary>Whether the cluster acts on the resource here.</summary>
    public bool IsManaged { get; init; } = true;

    /// <summary>Whether people may be working on the resource here.</summary>
    public bool IsInMaintenance { get; init; }

    /// <summary>Store revision that the node had when the agent was called.</summary>
    public long Revision { get; init; }

    /// <summary>The context of a call that began at one state of the store and ended at another.</summary>
    public static ActionContext Of(
        ClusterSnapshot began, ClusterSnapshot ended, string instance, NodeIdentity self, TimeProvider time)
    {
        var resource = ended.Renamed.NameOf(instance);
        return new(self.BootId, time.GetUtcNow())
        {
            Uptime = time.Uptime(),
            Leaves = ended.Find(Object.SpecOneofCase.Node, self.Node) is { Node.Leave: true },
            IsManaged = began.IsManagedOn(began.Renamed.NameOf(instance), self.Node)
                && ended.IsManagedOn(resource, self.Node),
            IsInMaintenance = began.IsInMaintenance(self.Node) || ended.IsInMaintenance(self.Node)
                || (ended.DeclarationOf(resource) is { } declared && ended.IsInMaintenance(declared)),
            Revision = began.Revision,
        };
    }
}
