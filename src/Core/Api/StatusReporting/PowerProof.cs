using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Tells a host without power from one that is only known to run no resources, which is all that a watchdog, a
/// switch port or an operator's confirmation shows. Pure.
/// </summary>
internal static class PowerProof
{
    /// <summary>Whether the host was verified off under the core that has reported last.</summary>
    public static bool Exists(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Offline, Proof.BootId: "" } member
        && snapshot.Reports.GetValueOrDefault(node)?.Incarnation == member.Incarnation
        && FencingLevels.Of(snapshot, node).Any(level => FencingLevels.DevicesOf(level) == member.Proof.Device
            && PowerDevices.AreAllOf(snapshot, level.FencingLevel));
}
