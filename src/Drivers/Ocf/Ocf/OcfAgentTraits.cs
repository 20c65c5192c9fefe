using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>What the common OCF agents take for themselves; their own metadata has no way to say it.</summary>
internal static class OcfAgentTraits
{
    /// <summary>File systems that several nodes may mount, and those that are on no disk.</summary>
    private const string SharedTypes = "gfs gfs2 ocfs2 gpfs lustre ceph glusterfs gluster cvfs nfs nfs4 cifs smbfs smb3"
        + " none bind tmpfs overlay aufs beegfs 9p virtiofs fuse*";

    /// <summary>Behind a load balancer each server has its address on the loopback, where nobody asks for it.</summary>
    private static readonly string[] Hidden = ["nic=lo", "nic=lo:*", "lvs_support"];

    /// <summary>By the agent's full name.</summary>
    public static Dictionary<string, AgentTraits> All { get; } = new()
    {
        ["ocf:heartbeat:Filesystem"] = Takes(
            "disk", ["device"],
            [
                .. SharedTypes.Split(' ').Select(type => $"fstype={type}"),
                "options=bind", "options=rbind", "options=ro",
            ]),
        ["ocf:heartbeat:IPaddr"] = Takes("address", ["ip"], Hidden),
        ["ocf:heartbeat:IPaddr2"] = Takes("address", ["ip"], Hidden),
        ["ocf:heartbeat:IPv6addr"] = Takes("address", ["ipv6addr"]),
        ["ocf:heartbeat:LVM"] = Takes("volume group", ["volgrpname"]),
        // With a lock manager each logical volume has a lock of its own, exclusive or shared.
        ["ocf:heartbeat:LVM-activate"] =
            Takes("volume group", ["vgname"], "vg_access_mode=lvmlockd", "vg_access_mode=clvmd"),
        ["ocf:heartbeat:ZFS"] = Takes("pool", ["pool"]),
        ["ocf:heartbeat:drbd"] = Takes("DRBD resource", ["drbd_resource"]),
        ["ocf:linbit:drbd"] = Takes("DRBD resource", ["drbd_resource"]),
        // Two machines may be made from one file, where each has a name of its own.
        ["ocf:heartbeat:Xen"] = Guest("name", "xmfile"),
        ["ocf:heartbeat:VirtualDomain"] = Guest("config"),
        ["ocf:heartbeat:iSCSITarget"] = Takes("iSCSI target", ["iqn"]),
        ["ocf:heartbeat:mariadb"] = new() { ElectsPrimary = true },
    };

    private static AgentTraits Guest(params string[] parameters) =>
        new(Takes("virtual machine", parameters)) { RestartNeedsConsent = true };

    private static AgentTraits Takes(string kind, string[] parameters, params string[] sharedIf) => new()
    {
        ExclusiveUses = { new ExclusiveUse { Kind = kind, Parameters = { parameters }, SharedIf = { sharedIf } } },
    };
}
