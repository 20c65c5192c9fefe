using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Iscsi.Iet;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Files;

/// <summary>Finds out which format a file has, by what is in it.</summary>
internal static partial class FormatDetector
{
    private const int LookAt = 64 * 1024;

    // What may stand before the name of a program: other commands, a wrapper as sudo, and its folder.
    private const string Command = @"^([^#\n""']{0,200}([;&|{]|\b(do|then|else))[ \t]*|[ \t]*)"
        + @"((?!echo)\$?\w+[ \t]+((-\w+[ \t]+(\w+[ \t]+)?){1,3}|\d+[ \t]+)?)?(/\S*/)?";
    private const string CrmDeclaration = @"(primitive|colocation|order|group)[ \t]";
    private const string CrmDocument = @".*\n([^<\n]*\n){0,100}?[ \t]*" + CrmDeclaration;

    private static readonly (ImportFormat Format, Regex Line)[] Lines =
    [
        (ImportFormat.Hosts, HostsPattern()),
        (ImportFormat.VolumeGroup, VolumeGroupPattern()),
        (ImportFormat.Keepalived, KeepalivedPattern()),
        (ImportFormat.TgtTargets, TgtPattern()),
        (ImportFormat.IetdConf, IetPattern()),
        (ImportFormat.CorosyncConf, CorosyncPattern()),
        (ImportFormat.DrbdConf, DrbdPattern()),
        (ImportFormat.MultipathConf, MultipathPattern()),
        (ImportFormat.InitiatorName, InitiatorPattern()),
        (ImportFormat.IscsidConf, IscsidPattern()),
        (ImportFormat.SbdConfig, SbdPattern()),
        (ImportFormat.Ifcfg, IfcfgPattern()),
        (ImportFormat.PcsConfig, PcsPattern()),
        (ImportFormat.Netplan, NetplanPattern()),
        (ImportFormat.Interfaces, InterfacesPattern()),
        (ImportFormat.XenDomain, XenPattern()),
        (ImportFormat.HaCf, HaCfPattern()),
        (ImportFormat.CrmShell, CrmPattern()),
        (ImportFormat.Haresources, HaresourcesPattern()),
    ];

    // Files whose first line says little, or what that of another format may say too.
    private static readonly Dictionary<string, ImportFormat> Names = new(StringComparer.Ordinal)
    {
        ["haresources"] = ImportFormat.Haresources,
        ["ha.cf"] = ImportFormat.HaCf,
        [IetImporter.FileName] = ImportFormat.IetdConf,
    };

    /// <summary>Returns the format of a file, by its name where that says it, else by what is in it.</summary>
    public static ImportFormat Detect(ReadOnlyMemory<byte> content, string name) =>
        // An access list has a meaning even when it is empty.
        IetAccess.FileNames.Contains(Path.GetFileName(name)) ? ImportFormat.IetdConf
        : Names.TryGetValue(Path.GetFileName(name), out var format) && !SaysNothing(content)
            && XmlTreeReader.RootName(content) is null ? format : Detect(content);

    /// <summary>Returns the format; Unknown when it is none of those that are known.</summary>
    public static ImportFormat Detect(ReadOnlyMemory<byte> content)
    {
        switch (XmlTreeReader.RootName(content))
        {
            case "cluster":
                return ImportFormat.ClusterConf;
            case "cib":
                return ImportFormat.Cib;
            case "domain":
                return ImportFormat.LibvirtDomain;
            case not null:
                return ImportFormat.Unknown;
        }

        // What begins as XML and is damaged is read as XML, to tell where.
        if (XmlTreeReader.LooksLikeXml(content, "cluster"))
        {
            return ImportFormat.ClusterConf;
        }

        if (XmlTreeReader.LooksLikeXml(content, "cib"))
        {
            return ImportFormat.Cib;
        }

        var line = FirstLine(content);
        if (line?.StartsWith('{') == true)
        {
            return content.Span[..Math.Min(content.Length, LookAt)].IndexOf("\"storage_objects\""u8) > 0
                || content.Span.IndexOf("\"fabric_modules\""u8) > 0 ? ImportFormat.SaveConfig : ImportFormat.Unknown;
        }

        // A script may begin with anything. One that only moves resources or switches maintenance is a tool, not a
        // configuration.
        var text = Encoding.UTF8.GetString(content.Span[..Math.Min(content.Length, LookAt)]);
        if (CrmScriptPattern().IsMatch(text))
        {
            return ImportFormat.CrmShell;
        }

        if (PcsScriptPattern().IsMatch(text))
        {
            return ImportFormat.PcsScript;
        }

        if (AnsiblePattern().IsMatch(text))
        {
            return ImportFormat.AnsibleRole;
        }

        // Its comments, parameters and includes may come first.
        if (line?.Split(' ')[0] is ['!' or '$', ..] or "include" && KeepalivedPattern().IsMatch(text))
        {
            return ImportFormat.Keepalived;
        }

        var found = line is null ? ImportFormat.Unknown
            : Lines.Where(l => l.Line.IsMatch(line)).Select(l => l.Format).FirstOrDefault();

        // Many files begin with a name.
        var needed = found switch
        {
            ImportFormat.XenDomain => XenMachine(),
            ImportFormat.PcsConfig when line!.Split(':')[0] is "Group" or "Clone" or "Master" => PcsResource(),
            ImportFormat.DrbdConf or ImportFormat.MultipathConf when line is "global" or "defaults" => Block(),
            ImportFormat.Ifcfg => NetworkInterface(),
            _ => null,
        };
        return needed?.IsMatch(text) == false ? ImportFormat.Unknown : found;
    }

    /// <summary>Tells whether a text has commands of pcs or crm that configure a cluster.</summary>
    public static bool IsScript(string text) => CrmScriptPattern().IsMatch(text) || PcsScriptPattern().IsMatch(text);

    /// <summary>Tells whether there is anything but comments and blanks.</summary>
    public static bool SaysNothing(ReadOnlyMemory<byte> content) =>
        content.Length < LookAt && FirstLine(content) is null;

    /// <summary>Returns the first line that is neither empty nor a comment; null when there is none.</summary>
    public static string? FirstLine(ReadOnlyMemory<byte> content)
    {
        var text = Encoding.UTF8.GetString(content.Span[..Math.Min(content.Length, LookAt)]);
        foreach (var raw in text.AsSpan().EnumerateLines())
        {
            var line = raw.Trim();
            if (line.Length > 0 && line[0] != '#')
            {
                return line[..Math.Min(line.Length, 1000)].ToString();
            }
        }

        return null;
    }

    [GeneratedRegex(@"^(<target\s|default-driver\s|ignore-errors\s|control-port\s|include\s+/?[\w/.*-]+$)")]
    private static partial Regex TgtPattern();

    [GeneratedRegex(
        @"^(Target\s+(iqn|eui)\.|(IncomingUser|OutgoingUser|iSNSServer|iSNSAccessControl)(\s|$))",
        RegexOptions.IgnoreCase)]
    private static partial Regex IetPattern();

    [GeneratedRegex(
        @"^((totem|logging|quorum|nodelist|amf|aisexec|service|event|uidgid|system)\s*\{|compatibility\s*:\s*\w+)$")]
    private static partial Regex CorosyncPattern();

    [GeneratedRegex(
        """^((global|common|skip)\s*(\{|$)|(skip\s+)?resource\s+("[^"]+"|[^\s{]+)\s*(\{|$)|include\s+["\w/.*]+;)""")]
    private static partial Regex DrbdPattern();

    [GeneratedRegex(
        @"^(defaults|blacklist|blacklist_exceptions|devices|device|multipaths|overrides|devnode_blacklist)\s*(\{|$)")]
    private static partial Regex MultipathPattern();

    [GeneratedRegex(
        @"^(?!crm\s+(configure|-F)\b)(logfacility|logfile|debugfile|debug|keepalive|deadtime|warntime|initdead|udpport|baud|serial|[umb]cast|watchdog"
        + @"|auto_failback|nice_failback|stonith_host|stonith|ping|ping_group|respawn|apiauth|use_logd|autojoin|crm|hopfudge"
        + @"|compression|coredumps|conn_logd_time|realtime|rtprio|traditional_compression|uuidfrom)\s+[^={}\s][^={}]*$")]
    private static partial Regex HaCfPattern();

    // A node and what it runs: each an agent with its parameters, or an address.
    [GeneratedRegex(
        @"^(?=.*\s((IPaddr2?|Filesystem|drbddisk|LVM|MailTo|Raid1|SendArp|portblock|apache|db2)(::|\s|$)"
        + @"|(\d{1,3}\.){3}\d{1,3}(/\S+)?\s+[A-Za-z]))"
        + @"[A-Za-z][\w.-]*(\s+((\d{1,3}\.){3}\d{1,3}(/\S+)?|[A-Za-z][\w.-]*(::\S*)?))+\s*\\?$")]
    private static partial Regex HaresourcesPattern();

    [GeneratedRegex(
        @"^(Cluster Name:|Corosync Nodes:$|Pacemaker Nodes:$|Resources:$|Resource: \S+ \(class="
        + @"|(Group|Clone|Master|Bundle): \S+$|(Location|Colocation|Order|Ordering)( Set)? Constraints:$)")]
    private static partial Regex PcsPattern();

    [GeneratedRegex(@"Resource: \S+ \(class=")]
    private static partial Regex PcsResource();

    [GeneratedRegex(
        Command + @"crm[ \t]+(-\S+[ \t]+)*(configure[ \t]+" + CrmDeclaration
            + @"|(configure[ \t]*)?<<" + CrmDocument + ")"
            + @"|^[ \t]*cat[ \t]*<<[^|\n]{1,80}\|[ \t]*(sudo[ \t]+)?crm\b" + CrmDocument,
        RegexOptions.Multiline)]
    private static partial Regex CrmScriptPattern();

    [GeneratedRegex(
        Command
            + @"(pcs|""?\$\{?(?i:\w*pcs\w*)\}?""?)[ \t]+((-f[ \t]+\S+|--\S+)[ \t]+)*((resource|stonith)[ \t]+(create|(op[ \t]+)?defaults[ \t]+\w\S*[= ])"
        + @"|stonith[ \t]+level[ \t]+add|resource[ \t]+group[ \t]+add|cluster[ \t]+setup|property[ \t]+set[ \t]+(?!maintenance-mode)\S"
        + @"|constraint[ \t]+(colocation[ \t]+(add|set)|order[ \t]+(set|.*then)|location[ \t]+(add|.*(prefers|avoids|rule))))",
        RegexOptions.Multiline)]
    private static partial Regex PcsScriptPattern();

    [GeneratedRegex(@"^((\d{1,3}\.){3}\d{1,3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)([ \t]+[A-Za-z0-9][\w.-]*)+[ \t]*(#.*)?$")]
    private static partial Regex HostsPattern();

    [GeneratedRegex("^contents = \"Text Format Volume Group\"")]
    private static partial Regex VolumeGroupPattern();

    [GeneratedRegex(
        @"^ *ha_cluster_(cluster_(name|properties)|node_options|resource_\w+|constraints_\w+|stonith_levels):",
        RegexOptions.Multiline)]
    private static partial Regex AnsiblePattern();

    [GeneratedRegex(
        @"^[ \t]*(global_defs|vrrp_(instance|script|sync_group|track_\w+)|virtual_server(_group)?|static_ipaddress)"
            + @"([\s{]|$)",
        RegexOptions.Multiline)]
    private static partial Regex KeepalivedPattern();

    // HAProxy has sections of the same names, without braces.
    [GeneratedRegex(@"(global|defaults)\s*(#.*\n\s*)*\{")]
    private static partial Regex Block();

    [GeneratedRegex(@"^SBD_[A-Z_]+=")]
    private static partial Regex SbdPattern();

    [GeneratedRegex(@"^network:\s*(#.*)?$")]
    private static partial Regex NetplanPattern();

    [GeneratedRegex(
        @"^((auto|allow-hotplug|allow-auto)\s+[\w.:-]+(\s+[\w.:-]+)*|iface\s+\S+\s+inet6?\s+\w+|source(-directory)?\s+\S+)$")]
    private static partial Regex InterfacesPattern();

    [GeneratedRegex(
        @"^(name|kernel|builder|type|memory|maxmem|vcpus|disk|vif|bootloader|ramdisk|uuid|ostype|description|cpus|on_\w+)"
        + @"\s*=\s*([""'\[]|\d+$)")]
    private static partial Regex XenPattern();

    [GeneratedRegex(@"^[ \t]*(memory|maxmem|vcpus|disk|vif|kernel|bootloader|builder)[ \t]*=", RegexOptions.Multiline)]
    private static partial Regex XenMachine();

    [GeneratedRegex(
        @"^(export\s+)?(BONDING_\w+|BRIDGE|BOOTPROTO|DEVICE|ONBOOT|STARTMODE|IPADDR\w*|MASTER|HWADDR|ETHERDEVICE|PHYSDEV|LLADDR)=",
        RegexOptions.Multiline)]
    private static partial Regex NetworkInterface();

    [GeneratedRegex(@"^InitiatorName\s*=", RegexOptions.IgnoreCase)]
    private static partial Regex InitiatorPattern();

    [GeneratedRegex(@"^(node|discovery|iscsid|isns|iface)\.[\w.\[\]]+\s*=")]
    private static partial Regex IscsidPattern();

    [GeneratedRegex(
        @"^(export\s+)?(BONDING_\w+|BRIDGE\w*|BOOTPROTO|BROADCAST|DEVICE|TYPE|NAME|ONBOOT|STARTMODE|IPADDR\w*|MASTER"
        + @"|SLAVE|HWADDR|NM_CONTROLLED|USERCTL|ETHTOOL_OPT\w+|UUID|NETMASK|NETWORK|DELAY|STP|MTU|IPV6\w+|LLADDR"
        + @"|VLAN\w*|PHYSDEV|ETHERDEVICE|USERCONTROL|DEFROUTE|PEERDNS|MACADDR|PREFIX\w*|ZONE|PROXY_METHOD)=")]
    private static partial Regex IfcfgPattern();

    [GeneratedRegex(
        @"^(sudo\s+)?(configure|primitive|node|group|clone|ms|master|location|colocation|collocation|order|property|rsc_defaults"
        + @"|op_defaults|rsc_template|fencing_topology|fencing-topology|rsc_ticket|tag|bundle|alert|acl_target|role|user"
        + @"|xml|monitor|commit|crm\s+(-F\s+)?configure|op_meta)(\s|$)(?!.*[;{]\s*$)", RegexOptions.IgnoreCase)]
    private static partial Regex CrmPattern();
}
