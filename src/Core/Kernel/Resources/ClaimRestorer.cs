using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Puts this host's claims back into a store that has forgotten the node, as a restored one has.</summary>
internal sealed class ClaimRestorer(
    HostClaims claims, LocalResources local, ClusterTracker tracker, StateWriter writer, NodeIdentity self)
{
    /// <summary>Runs before this core's first report, so the node does not count as known without its claims.</summary>
    public async Task RestoreAsync(CancellationToken ct)
    {
        if (claims.Records.Count == 0)
        {
            return;
        }

        var snapshot = await tracker.WaitForAsync(await writer.TryAsync([], [], ct) ?? 0, ct);
        if (snapshot.Reports.ContainsKey(self.Node))
        {
            return;
        }

        // What was declared after the backup keeps running: with a claim it would be stopped as an orphan.
        var lost = claims.Records.Where(pair => snapshot.DeclarationOf(snapshot.Renamed.NameOf(pair.Key)) is not null
            && !IsRecorded(pair.Key, pair.Value));
        foreach (var (instance, claim) in lost)
        {
            local.Set(instance, ResourceOutcome.Reclaimed(claim));
        }

        foreach (var instance in claims.Records.Keys)
        {
            await local.FlushAsync(instance, ct);
        }
    }

    private bool IsRecorded(string instance, ResourceRecord claim) => local.Find(instance) is { Agent: not "" } record
        && record.BootId == self.BootId && Claims.IsSameDefinition(record, claim);
}
