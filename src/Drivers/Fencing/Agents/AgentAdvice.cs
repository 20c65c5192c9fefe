namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>
/// What an operator should know of a fence agent, as read in fence-agents 4.12. It ends the agent's description, and
/// docs/generate puts it into the manual.
/// </summary>
internal static class AgentAdvice
{
    private const string WhileStopping =
        " The default timeout is 180 s; raise it if your instances take longer to stop. The agent fails while an "
        + "instance is stopping, so the driver keeps asking until the timeout. Some other faults look the same, and "
        + "delay the next level for as long.";

    /// <summary>Returns the advice on an agent by its full name; null where there is none.</summary>
    public static string? On(string agent) => agent switch
    {
        "fence:fence_aws" =>
            "It checks that its own instance is still running before it acts. It fails for an instance that was "
            + "terminated: make sure of that, and run 'mkctl fence confirm NODE'." + WhileStopping,
        "fence:fence_aws_vpc_net" =>
            "It only changes security groups, and the instance keeps its volumes, so its answer is no proof. Use "
            + "fence_aws instead. Set trustAgent only if the nodes share no volume and an instance without its "
            + "network can do no harm.",
        "fence:fence_azure_arm" =>
            "With network-fencing, it reports \"off\" as soon as the network is cut, although the machine can still "
            + "write to a shared disk. The driver therefore asks for the status without that parameter, and recovery "
            + "waits until the machine has stopped. The default timeout is 450 s.",
        "fence:fence_brocade" or "fence:fence_cisco_mds" or "fence:fence_ifmib" or "fence:fence_sanbox2" =>
            "It works the ports of a switch and leaves the host running. The cluster also uses it to unfence the node.",
        "fence:fence_dummy" or "fence:fence_ovh" or "fence:fence_rcd_serial" =>
            "It cannot tell whether a node is off, so it counts as proof only if the device has trustAgent: true.",
        "fence:fence_gce" =>
            "The instance is shut down and never reset, so method=cycle has no effect. The agent does not check that "
            + "its own instance is still running. With baremetalsolution it always says \"on\": add a watchdog as the "
            + "next level, or make sure that the node is off and run 'mkctl fence confirm NODE'." + WhileStopping,
        "fence:fence_kdump" =>
            "Its success counts as proof, because the node's kernel has crashed. Put it into an earlier level than the "
            + "power device, which would interrupt the dump. If the node has not crashed, each attempt delays its "
            + "fencing by 60 seconds, so give the device attempts: 1. Name the other nodes as fence_kdump_nodes in "
            + "/etc/kdump.conf.",
        "fence:fence_pve" =>
            "Give each guest's number in hostMap. Unless the device names a hypervisor with pve_node, the driver sets "
            + "pve_node_auto, so that the agent finds the guest wherever it runs.",
        "fence:fence_redfish" =>
            "It needs systems_uri if its controller has several hosts, as in an enclosure. The driver asks the "
            + "controller, and refuses such a device until you have named the system. It cannot ask with a "
            + "password_script.",
        "fence:fence_vmware_rest" =>
            "It switches the first machine with the given name, which may be a replica in another folder. Only a test "
            + "reveals one that runs. Give each node a name that is unique in the vCenter, or let the account see only "
            + "the nodes.",
        _ => null,
    };
}
