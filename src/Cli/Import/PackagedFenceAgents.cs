using System.Collections.Frozen;

namespace Microkernel.Import;

/// <summary>The fence agents that distributions carry; any other is a site's own, or newer.</summary>
internal static class PackagedFenceAgents
{
    /// <summary>
    /// Of Debian 12: /usr/sbin/fence_* of fence-agents 4.12.1, and fence_xvm and fence_virt of fence-virt.
    /// </summary>
    public static readonly FrozenSet<string> Names = FrozenSet.ToFrozenSet(
        ("aliyun alom amt apc apc_snmp aws azure_arm bladecenter brocade cdu cisco_mds cisco_ucs compute"
        + " crosslink cyberpower_ssh docker drac drac5 dummy eaton_snmp ecloud emerson eps evacuate gce hds_cb"
        + " heuristics_ping hpblade ibm_powervs ibm_vpc ibmblade ibmz idrac ifmib ilo ilo2 ilo3 ilo3_ssh ilo4"
        + " ilo4_ssh ilo5 ilo5_ssh ilo_moonshot ilo_mp ilo_ssh imm intelmodular ipdu ipmilan ipmilanplus ironic"
        + " kdump kubevirt ldom legacy lindypdu lpar mpath netio openstack ovh powerman pve raritan raritan_px3"
        + " rcd_serial redfish rhevm rsa rsb sanbox2 sbd scsi skalar tripplite_snmp vbox virsh vmware"
        + " vmware_rest vmware_soap vmware_vcloud watchdog wti xenapi zvmip xvm virt")
        .Split(' ').Select(name => $"fence_{name}"));
}
