using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Impacts;

/// <summary>A running or starting copy that a plan gives up, or whose promoted role it ends.</summary>
internal sealed record Interruption(string Instance, string Node, bool IsOfRole)
{
    public string Resource => InstanceNames.ResourceOf(Instance);

    /// <summary>The impact if the service does not come back.</summary>
    public Impact Lasts(ImpactCause cause, string reason) =>
        Has(IsOfRole ? ImpactEffect.LosesPrimary : ImpactEffect.Stops, cause, reason);

    public Impact Has(ImpactEffect effect, ImpactCause cause, string reason) =>
        new() { Resource = Resource, Node = Node, Effect = effect, Cause = cause, Reason = reason };
}
