using Microkernel.Import.Sources;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Import.Keepalived;

/// <summary>The notify scripts of an instance or a sync group on one host.</summary>
/// <param name="Source">The instance or sync group.</param>
/// <param name="Address">An address that its master has.</param>
/// <param name="Parameters">Those of the agent check:notify.</param>
internal sealed record NotifyScripts(SourceElement Source, string Address, Dictionary<string, string> Parameters)
{
    private const int IntervalSeconds = 1, TimeoutSeconds = 60;

    private static readonly string[] Scripts = ["master", "backup", "fault", "stop", "any"];

    /// <summary>Returns null if the block has no script.</summary>
    public static NotifyScripts? Read(
        SourceElement block, string address, int priority, List<SourceElement> files, ImportContext context)
    {
        var parameters = new Dictionary<string, string>();
        foreach (var script in Scripts)
        {
            if (block.Setting(script == "any" ? "notify" : $"notify_{script}") is not [var command, .. var own])
            {
                continue;
            }

            parameters[script] = KeepalivedCommands.ForShell(command, block, context);
            if (KeepalivedCommands.UserOf(own, files) is { } user)
            {
                parameters[$"{script}-user"] = user;
            }
        }

        if (parameters.ContainsKey("any"))
        {
            parameters["type"] = block.Name == "vrrp_sync_group" ? "GROUP" : "INSTANCE";
            parameters["name"] = block.Label;
            parameters["priority"] = $"{priority}";
        }

        return parameters.Count > 0 ? new(block, address, parameters) : null;
    }

    /// <summary>Returns one clone for the scripts of all hosts, in which each node keeps its own.</summary>
    public static ResourceSpec Merge(List<(string? Node, NotifyScripts Scripts)> hosts, List<string> checks)
    {
        var spec = HostCheck.Monitored("check:notify", IntervalSeconds, TimeoutSeconds);
        spec.Parameters["address"] = hosts[0].Scripts.Address;
        if (checks.Count > 0)
        {
            spec.Parameters["checks"] = string.Join(',', checks);
        }

        foreach (var (node, scripts) in hosts)
        {
            foreach (var (name, value) in scripts.Parameters)
            {
                var isCommon = hosts.TrueForAll(host => host.Scripts.Parameters.GetValueOrDefault(name) == value);
                spec.Parameters.TryAdd(isCommon || node is null ? name : $"on.{node}.{name}", value);
            }
        }

        return spec;
    }
}
