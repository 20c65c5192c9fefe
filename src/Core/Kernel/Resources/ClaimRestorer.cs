using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Resources;

/// <summary>Puts this host's claims back into a store that has forgotten the node, as a restored one has.</summary>
internal sealed class ClaimRestorer(HostClaims claims, ResourceWorkers workers, StateWriter writer, NodeIdentity self)
{
    /// <summary>Runs before this core's first report, so the node does not count as known without its claims.</summary>
    public async Task RestoreAsync(CancellationToken ct)
    {
        var snapshot = claims.Records.Count == 0 ? null : await writer.ReadBarrierAsync(ct);
        if (snapshot is null || snapshot.Reports.ContainsKey(self.Node))
        {
            return;
        }

        await Task.WhenAll(
            from claim in claims.Records
            where !snapshot.Renamed.IsLeftOver(claim.Key)
            select workers.Of(claim.Key).ReclaimAsync(claim.Value));
    }
}
