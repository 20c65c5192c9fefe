using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>
/// What the cluster needs to know of fence agents and their own metadata does not say, as read in fence-agents 4.12.
/// </summary>
internal static class FenceAgentTraits
{
    private const string Heuristics = "fence:fence_heuristics_";

    /// <summary>Agents for the management controller of one host. Their manual pages have port_as_ip.</summary>
    private const string Controllers =
        "alom amt amt_ws drac drac5 idrac ilo ilo2 ilo3 ilo3_ssh ilo4 ilo4_ssh ilo5 ilo5_ssh ilo_mp ilo_ssh imm"
        + " ipmilan ipmilanplus redfish rsa rsb";

    /// <summary>Debian's other agents, without fence_dummy and those that have no action "status".</summary>
    private const string Packaged =
        "aliyun apc apc_snmp aws azure_arm bladecenter brocade cdu cisco_mds cisco_ucs compute crosslink"
        + " cyberpower_ssh docker eaton_snmp ecloud emerson eps evacuate gce hds_cb heuristics_ping hpblade"
        + " ibm_powervs ibm_vpc ibmblade ibmz ifmib ilo_moonshot intelmodular ipdu ironic kdump kubevirt ldom legacy"
        + " lindypdu lpar mpath netio openstack powerman pve raritan raritan_px3 rhevm sanbox2 sbd scsi skalar"
        + " tripplite_snmp vbox virsh vmware vmware_rest vmware_soap vmware_vcloud watchdog wti xenapi zvmip xvm"
        + " virt";

    /// <summary>Agents that succeed without proof that anything is off, or that ask a person.</summary>
    private const string WithoutProof =
        "null dummy manual ack_manual disable none sbd crosslink watchdog legacy aws_vpc_net";

    /// <summary>Agents that report "off" for every state but "running".</summary>
    private const string WithSuspension = "amt ibmz lpar skalar virsh vmware_rest vmware_soap vmware_vcloud";

    /// <summary>STONITH plugins that serve one host's controller, whichever node they are given.</summary>
    private static readonly (string Agent, string Parameter)[] ControllerPlugins =
    [
        ("external/ipmi", "ipaddr"), ("external/drac5", "ipaddr"), ("external/ibmrsa", "ipaddr"),
        ("external/ibmrsa-telnet", "ip_address"), ("external/riloe", "ilo_hostname"),
        ("external/dracmc-telnet", "nodename"), ("ipmilan", "ipaddr"), ("drac3", "host"),
    ];

    private static readonly (string Agent, string Parameter)[] OtherTargets =
    [
        ("fence_scsi", "key"), ("fence_mpath", "key"), ("fence_kdump", "nodename"), ("fence_xvm", "domain"),
        ("fence_virt", "domain"), ("fence_openstack", "uuid"), ("fence_esxi", "vmname"), ("fence_drac", "modulename"),
        ("external/hetzner", "remote_ip"),
    ];

    /// <summary>By the agent's full name; a * at the end of one stands for any text.</summary>
    public static Dictionary<string, AgentTraits> All { get; } = Collect();

    /// <summary>Finds the traits of an agent by its full name; null for one that is not known.</summary>
    public static AgentTraits? Of(string agent) => All.GetValueOrDefault(agent)
        ?? (agent.StartsWith(Heuristics, StringComparison.Ordinal) ? All[Heuristics + "*"] : null);

    private static Dictionary<string, AgentTraits> Collect()
    {
        var all = new Dictionary<string, AgentTraits>();
        Programs(Controllers, traits => traits.TargetIsAddress = traits.FailsWithHost = traits.RefusesTrust = true);
        Programs(Packaged, traits => traits.RefusesTrust = true);
        // Debian does not carry this one, so it counts as a site's own.
        Programs("amt_ws", traits => traits.RefusesTrust = false);
        Programs(WithoutProof, traits => traits.ProvesNothing = true);
        Programs("null manual", traits => traits.HasNoTarget = traits.RefusesTrust = true);
        Programs("heuristics_ping heuristics_*", traits => traits.HasNoTarget = true);
        Programs("scsi mpath", traits => traits.NeedsUnfencing = true);
        Programs("brocade cisco_mds compute ifmib sanbox2", traits => traits.OnlyIsolates = true);
        Programs(WithSuspension, traits => traits.CallsSuspendedOff = true);
        Programs("kdump", traits => traits.FailsWithHost = true);
        Programs("legacy", traits => traits.PluginParameter = "plugin");
        // The agents of Dell's controllers also serve its blade enclosures, whose slots are plugs.
        Programs("drac drac5", traits => traits.TargetIsPlugIf.Add(["port=?*", "plug=?*", "drac_version=*MC*"]));
        foreach (var (agent, parameter) in ControllerPlugins)
        {
            (Entry(agent).TargetParameter, Entry(agent).FailsWithHost) = (parameter, true);
        }

        foreach (var (agent, parameter) in OtherTargets)
        {
            Entry(agent).TargetParameter = parameter;
        }

        all["fence:null"] = all["fence:manual"] = new AgentTraits { HasNoTarget = true, ProvesNothing = true };
        return all;

        AgentTraits Entry(string agent) => all[$"fence:{agent}"] = all.GetValueOrDefault($"fence:{agent}") ?? new();

        void Programs(string names, Action<AgentTraits> declare)
        {
            foreach (var name in names.Split(' '))
            {
                declare(Entry($"fence_{name}"));
            }
        }
    }
}
