namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>What agents do that their metadata do not say, as read in fence-agents 4.12 and later.</summary>
/// <remarks>docs/generate puts the remarks on its methods into the manual.</remarks>
internal static class KnownAgents
{
    /// <summary>
    /// For agents whose status does not come from a device that has cut the node off: where it comes from.
    /// </summary>
    public static string? FalseStatusOf(string program) => program switch
    {
        "fence_sbd" => "reads back the message that it wrote to the disk, whether or not the node obeys it",
        "fence_crosslink" => "assumes that a node is off if it does not answer a ping",
        "fence_dummy" => "reads back a file that it wrote",
        "fence_aws_vpc_net" =>
            "reports an instance as off once its network is cut, although it can still write to its volumes",
        _ => null,
    };

    /// <summary>Whether an operator may trust it all the same: in tests, or where no disk is shared.</summary>
    public static bool MayBeTrusted(string program) => program is "fence_dummy" or "fence_aws_vpc_net";

    /// <summary>Whether a parameter makes its status say "off" of a machine that has only lost its network.</summary>
    public static bool FalsifiesStatus(string program, string parameter) =>
        program == "fence_azure_arm" && parameter is "network-fencing" or "network_fencing";

    /// <summary>Whether each of its actions fails while the machine is between on and off.</summary>
    public static bool FailsWhileStopping(string program) => program is "fence_aws" or "fence_gce";

    /// <summary>
    /// Whether it takes nothing away from the node. Those for OpenStack only tell Nova that the host is down.
    /// </summary>
    /// <remarks>It switches nothing off. Put a power device into the same level.</remarks>
    public static bool IsAdvisory(string program) =>
        program.StartsWith("fence_heuristics_", StringComparison.Ordinal)
        || program is "fence_compute" or "fence_evacuate";

    /// <summary>
    /// Whether it says "off" for every answer that it does not understand, as SNMP's "no such instance" for a wrong
    /// port, or a shell's "virsh: command not found".
    /// </summary>
    /// <remarks>
    /// It also reports "off" for a wrong port. If it says that a node was already off, the cluster believes that only
    /// if the device lists the port, so spell the port as the agent's <c>-o list</c> prints it.
    /// </remarks>
    public static bool ReadsUnknownAsOff(string program) => program is "fence_apc_snmp" or "fence_tripplite_snmp"
        or "fence_cisco_mds" or "fence_emerson" or "fence_ibmblade" or "fence_ifmib" or "fence_intelmodular"
        or "fence_ipdu"
        or "fence_virsh";

    /// <summary>
    /// Whether it has no metadata and is known to tell actions apart: Node Assassin's, as read in its version 1.1.5.
    /// </summary>
    public static bool KnowsActions(string program) => program == "fence_na";

    /// <summary>
    /// Whether it sleeps for the length of one of its timeouts, or takes a timeout of 0 for no time at all.
    /// </summary>
    public static bool NeedsItsTimeouts(string program) =>
        program is "fence_alom" or "fence_ldom" or "fence_raritan_px3";
}
