using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>No guest runs on a snapshot or as a standby copy, so that neither ever holds newer data. Pure.</summary>
internal static class GuestCopyRule
{
    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after) =>
        Breaches(after).ToList() is [_, ..] found
            ? found.Except(Breaches(before)).Select(reason => new Objection(reason, IsRisk: false))
            : [];

    private static IEnumerable<string> Breaches(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Object.SpecOneofCase.Resource)
            .Where(one => one.Resource is { Agent: Defaults.GuestAgent, TargetRole: not TargetRole.Stopped })
            .Select(guest => BreachOf(guest, snapshot)).OfType<string>();

    private static string? BreachOf(Object guest, ClusterSnapshot snapshot) => GuestCopies.FollowedBy(guest) is not null
        ? $"{guest.Name()} would run although it is a standby copy. When its original is off, use 'mkctl vm take-over'"
        : (from name in GuestVolumes.Of(guest)
           let volume = snapshot.Find(Object.SpecOneofCase.Resource, name)
           where volume is not null && GuestCopies.SealOf(volume) is not null
           select $"{guest.Name()} would run on {name}, which holds {GuestCopies.SealOf(volume)}."
               + " Use 'mkctl vm rollback' or 'mkctl vm take-over'").FirstOrDefault();
}
