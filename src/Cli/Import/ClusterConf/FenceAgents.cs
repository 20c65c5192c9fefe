using System.Collections.Frozen;

namespace Microkernel.Import.ClusterConf;

/// <summary>What became of the fence agents that cluster.conf files name.</summary>
internal static class FenceAgents
{
    private static readonly FrozenDictionary<string, string> Advice = new Dictionary<string, string>
    {
        ["fence_manual"] = "it only asked an operator to switch the node off and never proved it; no package carries it"
            + " today. Put a real agent in its place (--fence-agent fence_manual=NAME); until then an operator"
            + " confirms each lost node by hand, and nothing that it ran is recovered before",
        ["fence_disable"] = "it answered well without doing anything, so data was at risk whenever the networks failed."
            + " Nothing is recovered here without proof: put a real agent in its place (--fence-agent"
            + " fence_disable=NAME)",
        ["fence_null"] = "it answers well without doing anything, which is no proof that a node is off and never frees"
            + " what it ran",
        ["fence_na"] = "no package carries the Node Assassin agent today; bring it along, or put another in its place"
            + " (--fence-agent fence_na=NAME)",
        ["fence_esxi"] = "no package carries it today; fence_vmware_soap and fence_vmware_rest do its work with other"
            + " parameters: server is ip, vmname is plug, operation goes",
        ["fence_vmware_helper"] = "it was a part of fence_vmware; fence_vmware_soap does its work today",
        ["fence_gnbd"] = "GNBD is gone from the kernel; fence_scsi cuts a node from shared storage today",
        ["fence_xen"] = "no package carries it today; fence_xenapi, or fence_virsh with libvirt, does its work",
    }.ToFrozenDictionary();

    // They take a node's storage or network, which it gets back when it has rebooted; or they take nothing.
    private static readonly FrozenSet<string> WithoutPower = FrozenSet.ToFrozenSet(
        ("scsi mpath brocade cisco_mds sanbox2 ifmib mcdata vixel bullpap gnbd kdump heuristics_ping manual null disable"
        + " ack_manual dummy none").Split(' ').Select(name => $"fence_{name}"));

    /// <summary>Tells whether a node that the agent has fenced gets its power back by it.</summary>
    public static bool GivesPowerBack(string agent) =>
        !WithoutPower.Contains(agent) && agent != "manual" && agent != "null";

    /// <summary>Says what is to know of an agent; null when Debian carries it and it works as it did.</summary>
    public static string? AdviceOn(string agent)
    {
        if (Advice.TryGetValue(agent, out var advice))
        {
            return advice;
        }

        return PackagedFenceAgents.Names.Contains(agent)
            ? null
            : $"Debian carries no {agent} today; bring it along, or put another in its place (--fence-agent"
            + $" {agent}=NAME)";
    }
}
