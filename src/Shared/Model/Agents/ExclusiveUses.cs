using System.Net;
using System.Text.RegularExpressions;

namespace Microkernel.Model.Agents;

/// <summary>What resources take for themselves, such as a disk or an address, by the traits of their agents.</summary>
public static partial class ExclusiveUses
{
    /// <summary>Returns each thing that a resource takes, with the parameter that names it.</summary>
    public static IEnumerable<(string Kind, string Name, string Parameter)> Of(
        V1.Object resource, AgentTraitsTable agents)
    {
        var parameters = resource.Resource.Parameters;
        foreach (var use in agents.Of(resource.Resource.Agent).ExclusiveUses)
        {
            var given = use.Parameters.FirstOrDefault(parameters.ContainsKey);
            var value = given is not null ? parameters[given].Trim()
                : use.DefaultsToName ? resource.InstanceName() : "";
            if (value.Length > 0 && !ParameterConditions.AnyHolds(use.SharedIf, parameters))
            {
                foreach (var name in NamesIn(use.Kind, value))
                {
                    yield return (use.Kind, name, given ?? use.Parameters.FirstOrDefault("name"));
                }
            }
        }
    }

    /// <summary>Returns the unit or init script that an agent stands for; null for other agents.</summary>
    public static string? ServiceOf(string agent) =>
        agent.Split(':', 2) is ["lsb" or "systemd" or "service", var name] ? Decoration().Replace(name, "") : null;

    private static IEnumerable<string> NamesIn(string kind, string value) => kind switch
    {
        "address" => [IPAddress.TryParse(value.Split('/', '%')[0], out var address) ? $"{address}" : value],
        "disk" => [Slashes().Replace(value, "/")],
        "volume" => value.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries).Distinct(),
        _ => [value],
    };

    [GeneratedRegex("/{2,}")]
    private static partial Regex Slashes();

    [GeneratedRegex(@"^/etc/init\.d/|\.service$")]
    private static partial Regex Decoration();
}
