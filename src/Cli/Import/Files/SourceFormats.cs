using System.Collections.Frozen;
using System.Globalization;
using Microkernel.Import.AnsibleRole;
using Microkernel.Import.Cib;
using Microkernel.Import.ClusterConf;
using Microkernel.Import.CorosyncConf;
using Microkernel.Import.CrmShell;
using Microkernel.Import.Domains;
using Microkernel.Import.DrbdConf;
using Microkernel.Import.HeartbeatConf;
using Microkernel.Import.HostNetworks;
using Microkernel.Import.Ifcfg;
using Microkernel.Import.Iscsi;
using Microkernel.Import.Iscsi.Iet;
using Microkernel.Import.Keepalived;
using Microkernel.Import.MultipathConf;
using Microkernel.Import.PcsConfig;
using Microkernel.Import.PcsScript;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Files;

/// <summary>Every format, in the order in which files are imported: what knows the nodes first.</summary>
internal static class SourceFormats
{
    public static IReadOnlyList<SourceFormat> All { get; } =
    [
        new SourceFormat(ImportFormat.ClusterConf)
        {
            Title = "cluster.conf of the Red Hat Cluster Suite (XML, <cluster>)",
            Read = (content, _) => XmlTreeReader.Read(content, "cluster"),
            Import = Each(ClusterConfImporter.Import),
            ElementLoss = UnsupportedClusterConfSettings.OfElement,
            AttributeLoss = UnsupportedClusterConfSettings.OfAttribute,
            IsOnePerCluster = true,
            Version = root => (Number(root, "config_version"), 0, 0),
        },
        new SourceFormat(ImportFormat.Hosts)
        {
            Title = "hosts (ADDRESS NAME)",
            Read = HostAddresses.Read,
            Import = (roots, context) => context.Hosts.Add(roots, context),
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.CorosyncConf)
        {
            Title = "corosync.conf and openais.conf (totem {})",
            Read = (content, file) => BraceTreeReader.Read(content, file.Name),
            Import = Each(CorosyncConfImporter.Import),
            ElementLoss = UnsupportedCorosyncSettings.OfElement,
            AttributeLoss = UnsupportedCorosyncSettings.OfAttribute,
            IsOnePerCluster = true,
        },
        new SourceFormat(ImportFormat.HaCf)
        {
            Title = "ha.cf of Heartbeat",
            Read = HaCfImporter.Read,
            Import = HaCfImporter.Import,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.Haresources)
        {
            Title = "haresources of Heartbeat (NODE RESOURCE::PARAMETER ...)",
            Read = HaresourcesImporter.Read,
            Import = Each(HaresourcesImporter.Import),
            IsOnePerCluster = true,
        },
        new SourceFormat(ImportFormat.Cib)
        {
            Title = "CIB XML of Pacemaker (<cib>)",
            Read = (content, _) => XmlTreeReader.Read(content, "cib"),
            Import = Each(CibImporter.Import),
            NamedNodes = root => root.Children.Where(c => c.Name == "configuration").SelectMany(c => c.Children)
                .Where(c => c.Name == "nodes").SelectMany(n => n.Children),
            ElementLoss = UnsupportedCibSettings.OfElement,
            AttributeLoss = UnsupportedCibSettings.OfAttribute,
            IsOnePerCluster = true,
            Version = root => (Number(root, "admin_epoch"), Number(root, "epoch"), Number(root, "num_updates")),
        },
        new SourceFormat(ImportFormat.PcsConfig)
        {
            Title = "what pcs config prints (Cluster Name: ...)",
            Read = PcsConfigReader.Read,
            Import = Each((root, context) => CibImporter.ImportConfiguration(root, context)),
            NamedNodes = root => root.Children.Where(c => c.Name == "nodes").SelectMany(n => n.Children),
            ElementLoss = UnsupportedCibSettings.OfElement,
            AttributeLoss = UnsupportedCibSettings.OfAttribute,
            IsOnePerCluster = true,
        },
        new SourceFormat(ImportFormat.CrmShell)
        {
            Title = "crm shell (primitive, group, property, ...)",
            Read = CrmShellReader.Read,
            Import = CrmShellImporter.Import,
            NamedNodes = root => root.Children.Where(c => c.Name == "node"),
            ElementLoss = UnsupportedCibSettings.OfElement,
            AttributeLoss = UnsupportedCibSettings.OfAttribute,
        },
        new SourceFormat(ImportFormat.PcsScript)
        {
            Title = "scripts of pcs commands (pcs resource create ...)",
            Read = PcsScriptImporter.Read,
            Import = PcsScriptImporter.Import,
            ElementLoss = UnsupportedCibSettings.OfElement,
            AttributeLoss = UnsupportedCibSettings.OfAttribute,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.AnsibleRole)
        {
            Title = "variables of Ansible's role ha_cluster",
            Read = AnsibleRoleImporter.Read,
            Import = AnsibleRoleImporter.Import,
            ElementLoss = UnsupportedCibSettings.OfElement,
            AttributeLoss = UnsupportedCibSettings.OfAttribute,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.Keepalived)
        {
            Title = "keepalived.conf",
            Read = KeepalivedReader.Read,
            Import = KeepalivedImporter.Import,
            ElementLoss = KeepalivedImporter.LossOf,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.SbdConfig)
        {
            Title = "settings of sbd (SBD_DEVICE=...)",
            Read = SbdConfigImporter.Read,
            Import = Each(SbdConfigImporter.Import),
            AttributeLoss = (_, _) =>
                "a setting of the sbd daemon on each host; a node's watchdog is set in microkerneld.yaml",
            IsOnePerCluster = true,
        },
        new SourceFormat(ImportFormat.DrbdConf)
        {
            Title = "drbd.conf and its *.res (resource NAME {})",
            Read = DrbdConfImporter.Read,
            Import = DrbdConfImporter.Import,
            ElementLoss = UnsupportedDrbdSettings.OfElement,
            AttributeLoss = UnsupportedDrbdSettings.OfAttribute,
        },
        new SourceFormat(ImportFormat.VolumeGroup)
        {
            Title = "/etc/lvm/backup/*",
            Read = StorageLayers.ReadVolumeGroup,
            Import = (roots, context) => context.Layers.AddVolumeGroups(roots, context),
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.XenDomain)
        {
            Title = "guests of Xen (name = ...)",
            Read = DomainImporter.ReadXen,
            Import = DomainImporter.ImportXen,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.LibvirtDomain)
        {
            Title = "guests of libvirt (<domain>)",
            Read = (content, _) => XmlTreeReader.Read(content, "domain"),
            Import = DomainImporter.ImportLibvirt,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.Ifcfg)
        {
            Title = "ifcfg-* of bonds and bridges (KEY='value')",
            Read = IfcfgImporter.Read,
            Import = IfcfgImporter.Import,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.MultipathConf)
        {
            Title = "multipath.conf (devices {}, multipaths {})",
            Read = MultipathConfImporter.Read,
            Import = MultipathConfImporter.Import,
            ElementLoss = UnsupportedMultipathSettings.OfElement,
            AttributeLoss = UnsupportedMultipathSettings.OfAttribute,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.TgtTargets)
        {
            Title = "targets.conf of tgt (<target IQN>)",
            Read = TargetsConfImporter.Read,
            Import = TargetsConfImporter.Import,
            AttributeLoss = (_, _) => "a setting of tgt's daemon or scripts on each host",
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.IetdConf)
        {
            Title = "ietd.conf (Target IQN)",
            Read = IetReader.Read,
            Import = IetImporter.Import,
            AttributeLoss = IetImporter.LossOf,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.IscsidConf)
        {
            Title = "iscsid.conf and records of logins (node.name = IQN)",
            Read = IscsidConfImporter.Read,
            Import = IscsidConfImporter.Import,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.InitiatorName)
        {
            Title = "initiatorname.iscsi (InitiatorName=IQN)",
            Read = InitiatorNameImporter.Read,
            Import = InitiatorNameImporter.Import,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.SaveConfig)
        {
            Title = "saveconfig.json of targetcli",
            Read = SaveConfigImporter.Read,
            Import = SaveConfigImporter.Import,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.Netplan)
        {
            Title = "YAML of netplan (network:)",
            Read = NetplanReader.Read,
            Import = HostNetworkImporter.ImportNetplan,
            IsEachHostsOwn = true,
        },
        new SourceFormat(ImportFormat.Interfaces)
        {
            Title = "interfaces of ifupdown (iface NAME inet ...)",
            Read = InterfacesReader.Read,
            Import = HostNetworkImporter.ImportInterfaces,
            IsEachHostsOwn = true,
        },
    ];

    private static readonly FrozenDictionary<ImportFormat, SourceFormat> ByFormat =
        All.ToFrozenDictionary(f => f.Format);

    /// <summary>Gets the titles of all, for messages.</summary>
    public static string Titles => string.Join(", ", All.Select(f => f.Title));

    public static bool Has(ImportFormat format) => ByFormat.ContainsKey(format);

    public static SourceFormat Get(ImportFormat format) => ByFormat[format];

    private static Action<IReadOnlyList<SourceElement>, ImportContext> Each(
        Action<SourceElement, ImportContext> import) => (roots, context) =>
    {
        foreach (var root in roots)
        {
            import(root, context);
        }
    };

    private static long Number(SourceElement root, string attribute) =>
        long.TryParse(root.Find(attribute)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number : -1;
}
