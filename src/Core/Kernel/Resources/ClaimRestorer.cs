using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Puts this host's claims back into a store that has forgotten the node, as a restored one has.</summary>
internal sealed class ClaimRestorer(HostClaims claims, ResourceWorkers workers, StateWriter writer, NodeIdentity self)
{
    /// <summary>Runs before this core's first report, so the node does not count as known without its claims.</summary>
    public async Task RestoreAsync(CancellationToken ct)
    {
        var snapshot = claims.HasServed ? await writer.ReadBarrierAsync(ct) : null;
        if (snapshot is null || snapshot.Reports.ContainsKey(self.Node))
        {
            return;
        }

        // Nobody probes a witness, but a person may have started anything here. An empty claim has it probed.
        var unknown =
            from resource in snapshot.OfKind(V1.Object.SpecOneofCase.Resource)
            where !snapshot.RunsResources(self.Node)
            from instance in snapshot.InstancesOf(resource.Metadata.Name)
            select KeyValuePair.Create(snapshot.Renamed.InstanceNameOf(instance), new ResourceRecord());
        await Task.WhenAll(
            from claim in claims.Records.UnionBy(unknown, pair => pair.Key)
            where !snapshot.Renamed.IsLeftOver(claim.Key)
            select workers.Of(claim.Key).ReclaimAsync(claim.Value));
    }
}
