using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>What OCF agents find in their environment (Resource Agent API 1.1, "Environment variables").</summary>
internal sealed class OcfEnvironment(string root, string provider, string type, ClusterFolder cluster)
{
    private const string CheckLevel = "OCF_CHECK_LEVEL";
    private const string MetaPrefix = "OCF_RESKEY_CRM_meta_";
    private const string TemporaryFolder = "/run/resource-agents";

    /// <summary>
    /// Version of Pacemaker's feature set that the stand-ins of its tools act like: agents ask for it.
    /// </summary>
    private const string FeatureSet = "3.16.2";

    /// <summary>
    /// Makes the folder in which agents note what they started. Without it some say "stopped" of what runs. systemd
    /// makes it when a host boots; not every host has systemd.
    /// </summary>
    public static void MakeTemporaryFolder()
    {
        if (Environment.IsPrivilegedProcess)
        {
            Directory.CreateDirectory(TemporaryFolder);
        }
    }

    /// <summary>For an action on a resource.</summary>
    public Dictionary<string, string> Of(ResourceOperation operation, string action)
    {
        var environment = Base(operation.Resource);
        Add(environment, operation.Parameters);
        AddPresentNetmask(environment);
        AddMeta(environment, operation.Meta);
        AddPanicOnErrors(environment);
        var milliseconds = ((long)operation.Timeout.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
        environment[MetaName("timeout")] = milliseconds;
        environment[MetaName("name")] = action;
        environment.TryAdd(MetaName("interval"), "0");
        if (operation.Node.Length > 0)
        {
            environment[MetaName("on_node")] = operation.Node;
            var id = operation.Nodes.FirstOrDefault(node => node.Name == operation.Node)?.Id;
            environment.TryAdd(MetaName("on_node_uuid"), id?.ToString(CultureInfo.InvariantCulture) ?? operation.Node);
        }
        AddMigration(environment, operation);
        return environment;
    }

    /// <summary>For a check of parameters that no resource has yet.</summary>
    public Dictionary<string, string> OfValidation(AgentParameters parameters, IReadOnlyDictionary<string, string> meta)
    {
        var environment = Base("validation");
        Add(environment, parameters);
        AddMeta(environment, meta);
        environment[MetaName("name")] = "validate-all";
        // 10 asks for a check against this host, 0 for one of the parameters by themselves.
        environment[CheckLevel] = "10";
        return environment;
    }

    /// <summary>For the question what the agent is.</summary>
    public Dictionary<string, string> OfMetadata() => Base(type);

    private Dictionary<string, string> Base(string instance)
    {
        var environment = ToolEnvironment.Create();
        // PAF changes its user but keeps its environment, so a replica would look for its password in root's home.
        if (type == "pgsqlms")
        {
            environment.Remove("HOME");
        }

        environment["OCF_ROOT"] = root;
        environment["OCF_RA_VERSION_MAJOR"] = "1";
        environment["OCF_RA_VERSION_MINOR"] = "1";
        environment["OCF_RESOURCE_INSTANCE"] = instance;
        environment["OCF_RESOURCE_PROVIDER"] = provider;
        environment["OCF_RESOURCE_TYPE"] = type;
        environment["OCF_OUTPUT_FORMAT"] = "text";
        environment["OCF_EXIT_REASON_PREFIX"] = ToolResult.ReasonPrefix;
        environment["HA_RSCTMP"] = TemporaryFolder;
        // Messages come to us by standard error; by a facility or a file each would cost more processes.
        environment["HA_LOGFACILITY"] = "none";
        environment["HA_debug"] = "0";
        environment["PATH"] = $"{ClusterFolder.Tools}:{environment["PATH"]}";
        // ocf-shellfuncs has it run what only bash understands, to see where a resource is promoted.
        environment["SHELL"] = "/bin/bash";
        environment["HA_SBIN_DIR"] = cluster.Programs.Prepare();
        environment["HA_cluster_type"] = "corosync";
        environment["OCF_RESKEY_crm_feature_set"] = FeatureSet;
        environment["MICROKERNEL_OCF_STATE"] = cluster.Root;
        environment["MICROKERNEL_OCF_FACTS"] = cluster.FactsOf(instance);
        return environment;
    }

    private static void AddMeta(Dictionary<string, string> environment, IReadOnlyDictionary<string, string> meta)
    {
        foreach (var (name, value) in meta)
        {
            environment[name == "check-level" ? CheckLevel : MetaName(name)] = value;
        }

        AddFormerNames(environment);
    }

    /// <summary>Roles had other names before OCF 1.1, and most agents still go by those.</summary>
    private static void AddFormerNames(Dictionary<string, string> environment)
    {
        foreach (var (name, value) in environment.ToList())
        {
            if (!name.StartsWith(MetaPrefix, StringComparison.Ordinal))
            {
                continue;
            }

            var former = name.Replace("_unpromoted_", "_slave_", StringComparison.Ordinal)
                .Replace("_promoted_", "_master_", StringComparison.Ordinal);
            environment.TryAdd(former, value);
        }
    }

    /// <summary>
    /// Without a netmask, IPaddr2 derives one from the routes at each call. Once those have changed, it no longer sees
    /// its address, and reports a stop that has removed nothing.
    /// </summary>
    private void AddPresentNetmask(Dictionary<string, string> environment)
    {
        const string Netmask = "OCF_RESKEY_cidr_netmask";
        if (type is not ("IPaddr2" or "IPaddr") || environment.GetValueOrDefault(Netmask, "").Length > 0
            || !IPAddress.TryParse(environment.GetValueOrDefault("OCF_RESKEY_ip"), out var address))
        {
            return;
        }

        var present = NetworkInterface.GetAllNetworkInterfaces()
            .Where(link => link.NetworkInterfaceType != NetworkInterfaceType.Loopback)
            .SelectMany(link => link.GetIPProperties().UnicastAddresses)
            .FirstOrDefault(one => one.Address.Equals(address));
        if (present is not null)
        {
            environment[Netmask] = present.PrefixLength.ToString(CultureInfo.InvariantCulture);
        }
    }

    /// <summary>
    /// By default, a host withdraws from GFS2 after an I/O error, and the others may wait until an operator fences it.
    /// The kernel refuses "errors=panic" together with "debug".
    /// </summary>
    private void AddPanicOnErrors(Dictionary<string, string> environment)
    {
        const string Options = "OCF_RESKEY_options";
        var options = environment.GetValueOrDefault(Options, "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        var isSharedGfs2 = type == "Filesystem" && environment.GetValueOrDefault("OCF_RESKEY_fstype") == "gfs2"
            && environment.ContainsKey(MetaName("clone"));
        if (isSharedGfs2 && !options.Any(option => option.Split('=')[0] is "errors" or "debug"))
        {
            environment[Options] = string.Join(',', options.Append("errors=panic"));
        }
    }

    private static void Add(Dictionary<string, string> environment, AgentParameters parameters)
    {
        foreach (var (name, value) in parameters.Values)
        {
            environment["OCF_RESKEY_" + name] = value;
        }
    }

    private static void AddMigration(Dictionary<string, string> environment, ResourceOperation operation)
    {
        var (source, target) = operation.Action switch
        {
            ResourceAction.MigrateTo => (operation.Node, operation.PeerNode),
            ResourceAction.MigrateFrom => (operation.PeerNode, operation.Node),
            _ => ("", ""),
        };
        if (source.Length > 0)
        {
            environment[MetaName("migrate_source")] = source;
        }

        if (target.Length > 0)
        {
            environment[MetaName("migrate_target")] = target;
        }
    }

    /// <summary>Shells know no dashes in names.</summary>
    private static string MetaName(string name) => MetaPrefix + name.Replace('-', '_');
}
