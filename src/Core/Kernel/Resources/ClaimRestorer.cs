using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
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

        while (InstanceNameChanges(snapshot) is { Writes.Count: > 0 } changes)
        {
            changes.IfUnchanged(Tables.ObjectsGuard, snapshot).Put(Tables.ObjectsGuard, new Empty());
            await writer.CommitAsync(changes.Add(Refreshes.Writes([Refreshes.All])), ct);
            snapshot = await writer.ReadBarrierAsync(ct);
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

    /// <summary>
    /// A resource may run here under its own name, while the backup has an earlier instance name for it. No record
    /// could hold that claim, so the operator's change is made again.
    /// </summary>
    private Transaction InstanceNameChanges(ClusterSnapshot snapshot)
    {
        var changes = new Transaction();
        foreach (var claim in claims.Records.Where(pair => snapshot.Renamed.IsLeftOver(pair.Key))
            .DistinctBy(pair => InstanceNames.ResourceOf(pair.Key)))
        {
            var name = InstanceNames.ResourceOf(claim.Key);
            var resource = snapshot.Find(V1.Object.SpecOneofCase.Resource, name)?.Clone();
            if (resource?.Resource.Agent == claim.Value.Agent)
            {
                resource.Resource.InstanceName = "";
                resource.Metadata.Revision = 0;
                changes.Put(Tables.Objects, ObjectCodec.Key(resource), resource)
                    .Put(Tables.Renames, name, new Empty());
            }
        }

        return changes;
    }
}
