namespace Microkernel.Import;

/// <summary>Formats of configuration files.</summary>
public enum ImportFormat
{
    /// <summary>None that is known.</summary>
    Unknown = 0,

    /// <summary>cluster.conf of the Red Hat Cluster Suite: cman, fenced and rgmanager (cluster.conf(5)).</summary>
    ClusterConf = 1,

    /// <summary>corosync.conf(5), and openais.conf(5) before it.</summary>
    CorosyncConf = 2,

    /// <summary>The cluster information base of Pacemaker and Heartbeat 2, as XML.</summary>
    Cib = 3,

    /// <summary>Commands of the crm shell, as <c>crm configure show</c> prints them (crm(8)).</summary>
    CrmShell = 4,

    /// <summary>drbd.conf(5) of DRBD 8.3, 8.4 and 9, and files that it includes.</summary>
    DrbdConf = 5,

    /// <summary>ifcfg-* of a bond, a bridge or a port of one: SUSE's ifcfg(5), Red Hat's sysconfig.txt.</summary>
    Ifcfg = 6,

    /// <summary>multipath.conf(5).</summary>
    MultipathConf = 7,

    /// <summary>targets.conf(5) of tgt.</summary>
    TgtTargets = 8,

    /// <summary>iscsid.conf of open-iscsi, and records of its database of nodes.</summary>
    IscsidConf = 9,

    /// <summary>initiatorname.iscsi of open-iscsi.</summary>
    InitiatorName = 10,

    /// <summary>ha.cf of Heartbeat.</summary>
    HaCf = 11,

    /// <summary>haresources of Heartbeat.</summary>
    Haresources = 12,

    /// <summary>saveconfig.json of targetcli.</summary>
    SaveConfig = 13,

    /// <summary>YAML of netplan(5).</summary>
    Netplan = 14,

    /// <summary>interfaces(5) of ifupdown.</summary>
    Interfaces = 15,

    /// <summary>A virtual machine of Xen: xl.cfg(5).</summary>
    XenDomain = 16,

    /// <summary>A virtual machine of libvirt, as XML.</summary>
    LibvirtDomain = 17,

    /// <summary>What <c>pcs config</c> prints.</summary>
    PcsConfig = 18,

    /// <summary>/etc/sysconfig/sbd, the settings of sbd(8).</summary>
    SbdConfig = 19,

    /// <summary>A shell script of commands of pcs(8).</summary>
    PcsScript = 30,

    /// <summary>hosts(5): the addresses of names that other files have.</summary>
    Hosts = 31,

    /// <summary>The variables of Ansible's role ha_cluster.</summary>
    AnsibleRole = 32,

    /// <summary>keepalived.conf(5).</summary>
    Keepalived = 33,

    /// <summary>ietd.conf(5) of the iSCSI Enterprise Target, and the access lists beside it.</summary>
    IetdConf = 34,

    /// <summary>A volume group in /etc/lvm/backup, as vgcfgbackup(8) writes it.</summary>
    VolumeGroup = 35,

    /// <summary>Several files, of one format or many.</summary>
    Several = 99,
}
