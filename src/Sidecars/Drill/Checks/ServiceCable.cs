using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>What a pulled cable would cost the addresses on a host. Pure.</summary>
internal static class ServiceCable
{
    /// <summary>The ocf driver looks each second, and reports a link that has been down for four.</summary>
    private static readonly TimeSpan Noticed = TimeSpan.FromSeconds(5);

    public static IEnumerable<DrillWait> WaitsOf(DrillSnapshot snapshot, DrillLoss loss)
    {
        var addresses = loss.Moves.Where(move =>
            snapshot.Find(V1.Object.SpecOneofCase.Resource, move.Resource) is { } declared
            && HostRequirements.AddressAgents.Contains(declared.Resource.Agent.Split(':')[^1])).ToList();
        var wait = addresses.TrueForAll(move => move.Node.Length > 0) ? Noticed.ToDuration() : null;
        return addresses.Count == 0 ? [] : [new DrillWait { Fault = DrillFault.ServiceCable, Wait = wait }];
    }
}
