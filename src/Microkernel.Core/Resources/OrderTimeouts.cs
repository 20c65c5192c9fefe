using Microkernel.Core.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Resources;

/// <summary>How long orders may take.</summary>
internal static class OrderTimeouts
{
    /// <summary>What the resource declares for the operation, or the cluster's default.</summary>
    public static TimeSpan Of(ClusterSnapshot snapshot, string resource, Order order)
    {
        var spec = snapshot.DeclarationOf(resource)?.Resource
            ?? new ResourceSpec();
        return EffectiveOperation.Of(spec, OrderForms.Of(order).Declared, snapshot.Cluster).Timeout;
    }
}
