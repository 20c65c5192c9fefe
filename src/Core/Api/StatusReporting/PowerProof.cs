using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Tells a host without power from one that is only known to run no resources, which is all that a watchdog, a
/// switch port or an operator's confirmation shows. Pure.
/// </summary>
internal static class PowerProof
{
    /// <summary>Their "off" is a closed port, and they need not be declared as unfencing.</summary>
    private static readonly string[] FabricAgents =
        ["fence_brocade", "fence_cisco_mds", "fence_compute", "fence_ifmib", "fence_sanbox2"];

    /// <summary>Whether the host was verified off under the core that has reported last.</summary>
    public static bool Exists(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Offline, Proof.BootId: "" } member
        && snapshot.Reports.GetValueOrDefault(node)?.Incarnation == member.Incarnation
        && FencingLevels.Of(snapshot, node).Any(level => FencingLevels.DevicesOf(level) == member.Proof.Device
            && level.FencingLevel.Devices.All(step => SwitchesPower(snapshot, step.Device)));

    private static bool SwitchesPower(ClusterSnapshot snapshot, string device) =>
        snapshot.Find(Kind.FenceDevice, device)?.FenceDevice.Agent is { } agent
        && !BuiltInDevices.Has(agent) && !FabricAgents.Contains(agent.Split(':')[^1])
        && !snapshot.Agents.OfFenceAgent(agent).ProvesNothing && !UnfencingPolicy.IsNeeded(snapshot, device);
}
