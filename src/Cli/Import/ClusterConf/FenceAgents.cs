using System.Collections.Frozen;

namespace Microkernel.Import.ClusterConf;

/// <summary>What became of the fence agents that cluster.conf files name.</summary>
internal static class FenceAgents
{
    private static readonly FrozenDictionary<string, string> Advice = new Dictionary<string, string>
    {
        ["fence_manual"] =
            "it only asked an operator to switch the node off and never proved it; no current package contains it. "
            + "Replace it with a real agent (--fence-agent fence_manual=NAME); until then, a lost node's resources "
            + "are recovered only after an operator's confirmation",
        ["fence_disable"] =
            "it reported success without doing anything, so data was at risk whenever the networks failed. Nothing "
            + "is recovered here without proof: replace it with a real agent (--fence-agent fence_disable=NAME)",
        ["fence_null"] =
            "it reports success without doing anything, which is no proof that a node is off, so the node's "
            + "resources are not recovered",
        ["fence_na"] =
            "no current package contains the Node Assassin agent; install your own copy, or replace it "
            + "(--fence-agent fence_na=NAME)",
        ["fence_esxi"] =
            "no current package contains it; fence_vmware_soap and fence_vmware_rest replace it with other "
            + "parameters: server becomes ip, vmname becomes plug, and operation is dropped",
        ["fence_vmware_helper"] = "it was a part of fence_vmware; fence_vmware_soap replaces it",
        ["fence_gnbd"] = "GNBD is gone from the kernel; fence_scsi cuts a node from shared storage today",
        ["fence_xen"] = "no current package contains it; use fence_xenapi, or fence_virsh with libvirt",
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
            : $"Debian no longer ships {agent}; install your own copy, or replace it (--fence-agent {agent}=NAME)";
    }
}
