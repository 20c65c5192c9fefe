using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>The problems of fence devices and networks.</summary>
internal static partial class Wording
{
    public static Problem FenceDeviceFails(string device, string reason) =>
        ProblemKind.FenceDevice.About("FenceDevice", device,
            $"Fence device {device} fails its check: {reason}",
            FenceAgentErrors.InstallRemedy(reason) ?? "Fix it now: without it the resources of a lost node stay down.");

    public static Problem FenceDeviceSlow(string device, double seconds, double limit, double needed) =>
        ProblemKind.FenceDeviceSlow.About("FenceDevice", device,
            $"Fence device {device} took {seconds:F1} s to answer a check; fencing has {limit:F0} s.",
            $"Set its timeout to at least {Math.Ceiling(needed):F0}s, or find out why it is slow.");

    public static Problem FenceTarget(string level, string device, string node, string reason) =>
        ProblemKind.FenceTarget.About("FencingLevel", level,
            $"Fence device {device} cannot fence {node}: {reason}. Level {level} is skipped.",
            $"Give {node} a device or a plug of its own, or: mkctl delete fencinglevel {level}");

    public static Problem FenceTargetSaidOff(string level, string device, string node, string reason) =>
        new(FenceTarget(level, device, node, reason))
        {
            Remedy = $"Correct the address or outlet that {device} has for {node}. It is used once it says \"on\".",
        };

    public static Problem ArbiterUnused(string device, string reason) =>
        ProblemKind.Arbiter.About("FenceDevice", device,
            $"Arbiter {device} is not in use: {reason}. Nothing stops for that.",
            "Repair it; it is taken into use by itself. Until then a host that loses its power is recovered only "
            + "by another fence device.");

    public static Problem ArbiterDisk(string device, string reason) =>
        ProblemKind.ArbiterDisk.About("FenceDevice", device,
            $"Arbiter {device} works, but {reason}.",
            "Repair it: one more failure takes it out of use.");

    public static Problem RingFault(string ring, string node, IEnumerable<string> peers, string? redundancy = null) =>
        ProblemKind.RingFault.About("Ring", ring,
            $"{node} does not hear {peers} on ring {ring}.",
            $"Look at its network. {redundancy ?? "Meanwhile another ring carries heartbeats."}");

    public static Problem Heartbeat(string node, string reason, string redundancy) =>
        ProblemKind.Heartbeat.About("Node", node,
            $"The heartbeats of {node}: {reason}",
            $"Correct that fault. {redundancy}".TrimEnd());

    public static Problem NoRing(string cluster) =>
        ProblemKind.Heartbeat.About("Cluster", cluster,
            $"No heartbeat ring is declared, so a lost node is noticed late.",
            "Declare a Ring with an address of each node: mkctl explain ring");

    public static Problem LargeFrames(string? ring, string node, string peer, string address) =>
        ProblemKind.LargeFrames.About(ring is null ? "Node" : "Ring", ring ?? peer,
            $"{(ring is null ? "A network" : "Ring " + ring)} drops large frames: only small ones get from {node} "
            + $"to {peer} ({address}). The cores use another network if they have one.",
            "Set the same MTU on the hosts and switches of that network.");
}
