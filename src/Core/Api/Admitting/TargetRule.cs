using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>A target of tgt starts before its address. Pure.</summary>
internal static class TargetRule
{
    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after) =>
        from pair in AddressesBeforeTargets(after).Except(AddressesBeforeTargets(before))
        where !CutOverRule.Adopts(before, after)
        select new Objection(
            $"the address {pair.Address} would start before the target {pair.Target}. tgt drops initiators in between, "
            + "and they may never log in again. Start the address last");

    private static IEnumerable<(string Address, string Target)> AddressesBeforeTargets(ClusterSnapshot snapshot) =>
        from target in snapshot.OfKind(Kind.Resource)
        where target.Resource.Agent is "iscsi:target" or "ocf:heartbeat:iSCSITarget"
            && target.Resource.Parameters.GetValueOrDefault("implementation") == "tgt"
        let earlier = Reachable.From([target.Name()], snapshot.DependenciesOf).Select(snapshot.DeclarationOf)
            .OfType<V1.Object>().ToList()
        where !earlier.Exists(one => one.Resource.Agent == "ocf:heartbeat:portblock")
        from address in earlier
        where ExclusiveUses.Of(address, snapshot.Agents).Any(use => use.Kind == "address")
        select (address.Name(), target.Name());
}
