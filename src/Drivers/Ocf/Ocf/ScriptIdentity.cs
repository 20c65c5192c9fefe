using System.Text.RegularExpressions;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds out by what an OCF agent or an init script knows its service.</summary>
internal static partial class ScriptIdentity
{
    private const string Common = "ocf:heartbeat:";

    /// <summary>For the common agents that mark too little as unique, or what two services may well share.</summary>
    private static readonly Dictionary<string, string[]> Corrections = new()
    {
        ["pgsql"] = ["pgdata"],
        ["mysql"] = ["datadir"],
        ["mariadb"] = ["datadir"],
        ["galera"] = ["datadir"],
        ["redis"] = ["config", "rundir"],
        ["anything"] = ["pidfile"],
        ["Raid1"] = ["raiddev"],
        ["mdraid"] = ["md_dev"],
        ["docker"] = ["name"],
        ["podman"] = ["name"],
        ["db2"] = ["instance", "dblist", "dbpartitionnum"],
        ["dnsupdate"] = [],
        ["iscsi"] = [],
        ["Route"] = [],
    };

    /// <summary>They read the resource's name, but make no default of it.</summary>
    private static readonly string[] WithFixedDefaults = ["pgsql", "mysql", "mariadb", "redis"];

    public static AgentTraits OfOcfAgent(Agent agent, string path)
    {
        var text = Read(path);
        var alias = TargetOf(path, text) is { } target ? $"ocf:{target.Directory!.Name}:{target.Name}" : "";
        var type = (alias.Length > 0 ? alias : agent.Name).Replace(Common, "", StringComparison.Ordinal);
        var traits = new AgentTraits { AliasOf = alias, IgnoresName = text.Length > 0 && !ReadsName().IsMatch(text) };
        traits.RunsDaemon = type is "docker" or "docker-compose" or "podman";
        if (PackagedService.ByAgent.GetValueOrDefault(type) is { } packaged)
        {
            traits.PackagedServices.Add(packaged.Names);
            traits.ConfigurationParameter = packaged.Parameter;
            traits.PackagedConfigurations.Add(packaged.Configurations);
        }

        var hasFixedDefaults = traits.IgnoresName || WithFixedDefaults.Contains(type);
        var corrected = Corrections.GetValueOrDefault(type);
        foreach (var parameter in agent.Parameters.Where(one => corrected?.Contains(one.Name) ?? one.Unique))
        {
            traits.IdentifyingParameters[parameter.Name] = hasFixedDefaults ? parameter.DefaultValue : "";
        }

        return traits;
    }

    public static AgentTraits OfInitScript(string path) =>
        new() { AliasOf = TargetOf(path, Read(path)) is { } target ? $"lsb:{target.FullName}" : "" };

    /// <summary>A script that looks at its own name is another service under each link to it.</summary>
    private static FileInfo? TargetOf(string path, string text) => text.Length == 0 || ReadsOwnName().IsMatch(text)
        ? null
        : File.ResolveLinkTarget(path, returnFinalTarget: true) as FileInfo;

    /// <summary>Empty for a compiled program, or one that cannot be read.</summary>
    private static string Read(string path)
    {
        try
        {
            using var file = File.OpenText(path);
            return file.Peek() == '#' ? file.ReadToEnd() : "";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>A wrapper may leave that to the agent that it executes.</summary>
    [GeneratedRegex(@"RESOURCE_INSTANCE|^[^""\n]*\bexec\s.*\$[@*1]", RegexOptions.Multiline)]
    private static partial Regex ReadsName();

    [GeneratedRegex(@"basename\W+0|\$\{0[#%/]|=""?\$0|argv\[0\]")]
    private static partial Regex ReadsOwnName();
}
